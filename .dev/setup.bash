# Installs what building and testing need.

readonly LIBRARIES=(
    librabbitmq-dev libpq-dev libhiredis-dev libcurl4-openssl-dev libminizip-dev libexpat1-dev zlib1g-dev pkg-config
)
readonly PACKAGES=("${LIBRARIES[@]}" rabbitmq-server postgresql redis-server jq tzdata curl)
# Debian testing lacks it at times; the examples in Java are not tested then.
readonly JAVA_CLIENT=librabbitmq-client-java

setup_command() {
    local all='' debug='' names=(quick demo) filters=() needs
    read_flags setup all "$@"
    if [[ -n $all ]]; then names=(); fi
    mapfile -t needs < <(for_each_part print_needs)
    setup_for "${needs[@]}"
}

require_swift() {
    local version
    command -v swift >/dev/null ||
        die "there is no swift in PATH; Swift 6.3 or newer is needed: https://www.swift.org/install/linux/"
    version=$(swift --version 2>&1) || die "swift --version fails: $version"
    [[ $version =~ Swift\ version\ ([0-9]+)\.([0-9]+) ]] || die "cannot read a version in: $version"
    ((BASH_REMATCH[1] * 1000 + BASH_REMATCH[2] >= 6003)) ||
        die "Swift ${BASH_REMATCH[1]}.${BASH_REMATCH[2]} is too old: 6.3 or newer is needed"
}

# Prints those of the packages $@ that are not installed.
missing_packages() {
    # sort follows the locale, but the comm of some Rust coreutils compares bytes.
    local -x LC_ALL=C
    comm -13 <(dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' | sort -u) \
        <(printf '%s\n' "$@" | sort -u)
}

# Installs PACKAGES and the packages $@, as far as they are missing.
setup() {
    install_missing "${PACKAGES[@]}" "$@"
}

install_missing() {
    local missing as_root=() log=$local/setup.log
    require_swift
    if ! command -v apt-get >/dev/null; then
        pkg-config --print-errors --exists librabbitmq libpq hiredis libcurl openssl minizip expat ||
            die "this is not Debian, so install the libraries above yourself, with their headers"
        return
    fi
    missing=$(missing_packages "$@" | xargs)
    if [[ -z $missing ]] || [[ $missing == "$JAVA_CLIENT" && -z $(apt-cache pkgnames "$JAVA_CLIENT") ]]; then
        return
    fi
    if ((EUID != 0)); then
        # Without a terminal sudo can't ask for a password.
        if ! command -v sudo >/dev/null || ! { [[ -t 0 ]] || sudo -n true 2>/dev/null; }; then
            die "packages are missing, and sudo can't be used here. As root: $root/.dev/install $missing"
        fi
        as_root=(sudo)
    fi
    step "Installing Debian packages (a minute or two): $missing"
    mkdir -p "$local"
    # shellcheck disable=SC2086 # The names are words.
    "${as_root[@]}" "$root/.dev/install" $missing >"$log" 2>&1 </dev/null ||
        fail_with_output "$log" "the packages could not be installed"
    # shellcheck disable=SC2086
    missing=$(missing_packages $missing | { grep -vxF "$JAVA_CLIENT" || true; } | xargs)
    [[ -z $missing ]] || fail_with_output "$log" "these packages are still missing: $missing"
}

fail_with_output() {
    tail -n 40 "$1" >&2
    die "$2"
}
