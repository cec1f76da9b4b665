# Compiles and runs the examples of the present folder. A program is `first_booking` or `checkout`, in Python also `manage`
# and `bulk`, and in Swift `booking`.

readonly JARS=/usr/share/java GO_LIBRARIES=/usr/share/gocode
export CLASSPATH=$JARS/amqp-client.jar:$JARS/slf4j-api.jar:$JARS/slf4j-nop.jar:$JARS/gson.jar:$JARS/postgresql.jar
# Debian's python3, since another one on PATH does not see Debian's libraries.
python=python3
"$python" -c 'import pika, psycopg2, aio_pika' 2>/dev/null || python=/usr/bin/python3

# Prints the source of program $2 in language $1.
source_of() {
    case $1 in
        python) echo "python/$2.py" ;;
        java) if [[ $2 == checkout ]]; then echo java/checkout; else echo "java/$(class_of "$2").java"; fi ;;
        go) echo "go/${2//_/-}" ;;
        shell) echo "shell/$2.sh" ;;
        swift) echo swift ;;
    esac
}

class_of() {
    sed -E 's/(^|_)(.)/\u\2/g' <<<"$1"
}

# Prints the Debian packages that program $2 in language $1 needs and that are missing.
missing_for() {
    case $1 in
        python) needs python3-pika "$python" -c 'import pika' ;;
        java)
            needs default-jdk-headless command -v javac
            needs librabbitmq-client-java test -e "$JARS/amqp-client.jar"
            needs libslf4j-java test -e "$JARS/slf4j-nop.jar"
            needs libgoogle-gson-java test -e "$JARS/gson.jar"
            ;;
        go)
            needs golang-go command -v go
            needs golang-github-rabbitmq-amqp091-go-dev test -d "$GO_LIBRARIES/src/github.com/rabbitmq/amqp091-go"
            ;;
        shell) needs amqp-tools command -v amqp-publish ;;
        swift)
            needs git command -v git
            needs librabbitmq-dev pkg-config --exists librabbitmq
            ;;
    esac
    case $1/$2 in
        python/checkout | python/manage | python/bulk) needs python3-psycopg2 "$python" -c 'import psycopg2' ;;
        java/checkout) needs libpostgresql-jdbc-java test -e "$JARS/postgresql.jar" ;;
        go/checkout) needs golang-github-lib-pq-dev test -d "$GO_LIBRARIES/src/github.com/lib/pq" ;;
    esac
}

# needs PACKAGE COMMAND...
needs() {
    "${@:2}" &>/dev/null || echo "$1"
}

# prepare LANGUAGE PROGRAM: compiles it. If it can't run, says why and fails.
prepare() {
    local packages package
    packages=$(missing_for "$1" "$2" | paste -sd ' ')
    if [[ -z $packages ]]; then
        build_example "$1" "$2" >"$work/build.log" 2>&1 && return
        fail "$1, $2: does not compile: $(tail -n 40 "$work/build.log")"
        return 1
    fi
    for package in $packages; do
        # Debian testing lacks the client for Java at times. Without its lists apt knows no package, so it must know bash.
        if is_installable bash && ! is_installable "$package"; then
            skipped=$((skipped + 1))
            echo "unsupported: the example $1, $2: this system has no package $package"
            return 1
        fi
    done
    skip "the example $1, $2" "not installed: $packages"
    return 1
}

is_installable() {
    [[ $(apt-cache madison "$1" 2>/dev/null) ]]
}

build_example() {
    case $1 in
        java) find "$(source_of "$@")" -name '*.java' -exec javac -J-XX:TieredStopAtLevel=1 -d "$work/java" {} + ;;
        go)
            GO111MODULE=off GOPATH=$GO_LIBRARIES GOCACHE=${GOCACHE:-$root/.local/examples/go-cache} \
                go build -o "$work/go-$2" "./$(source_of "$@")"
            ;;
        swift) build_swift ;;
    esac
}

# As other teams build it: outside this checkout, from a git URL, here of a repository with the files as they are now. Another
# package has modules with likely names, which ours must not have. What was compiled is kept for the next time.
build_swift() (
    local kept=$root/.local/examples package=$work/swift module major
    major=$(sed -n 's/.*from: "\([0-9]*\)\..*/\1/p' swift/Package.swift)
    mkdir -p "$kept"
    exec 9>"$kept/lock"
    flock 9
    git init --quiet --initial-branch=main "$kept/caramelo"
    (
        export GIT_DIR=$kept/caramelo/.git GIT_WORK_TREE=$root
        cd "$root" && git add --all || exit
        git diff --cached --quiet || git -c user.name=check -c user.email=check@localhost -c commit.gpgsign=false \
            commit --quiet --no-verify --message "The files as they are now"
        # Each commit is a version of its own, because SwiftPM remembers the commit of a version.
        git -c tag.gpgsign=false tag --force "$major.0.$(git log -1 --format=%ct)" >/dev/null
    ) || return
    for module in Client Contract Redis; do
        mkdir -p "$work/neighbour/Sources/$module"
        echo "public let version = 1" >"$work/neighbour/Sources/$module/Version.swift"
    done
    cat >"$work/neighbour/Package.swift" <<'END'
// swift-tools-version: 6.3
import PackageDescription
let modules = ["Client", "Contract", "Redis"]
let package = Package(
    name: "neighbour", products: [.library(name: "Neighbour", targets: modules)], targets: modules.map { .target(name: $0) })
END
    rm -rf "$package"
    cp -r swift "$package"
    cat >>"$package/Package.swift" <<'END'
package.dependencies.append(.package(path: "../neighbour"))
package.targets[0].dependencies.append(.product(name: "Neighbour", package: "neighbour"))
END
    [[ ! -e $kept/Package.resolved ]] || cp "$kept/Package.resolved" "$package"
    export CARAMELO_URL=file://$kept/caramelo
    swift package --package-path "$package" --scratch-path "$kept/build" update caramelo &&
        swift build --package-path "$package" --scratch-path "$kept/build" --product booking -debug-info-format none \
            --disable-index-store -Xswiftc -whole-module-optimization -Xswiftc -num-threads -Xswiftc 1 \
            -Xswiftc -no-emit-module-separately-wmo &&
        cp "$package/Package.resolved" "$kept" && cp "$kept/build/debug/booking" "$work/booking"
)

# run_example LANGUAGE PROGRAM ARGUMENT...
run_example() {
    local program
    case $1 in
        python) program=("$python" "$(source_of "$@")") ;;
        java) program=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$CLASSPATH:$work/java" "$(class_of "$2")") ;;
        go) program=("$work/go-$2") ;;
        shell) program=("$(source_of "$@")") ;;
        swift) program=("$work/booking") ;;
    esac
    timeout "$HANG" "${program[@]}" "${@:3}"
}
