// swift-tools-version: 6.3
import PackageDescription

/// CI treats warnings as errors. Other builds don't, so that a new compiler or a new deprecation in a dependency can't
/// break a user's build.
let warnings: [SwiftSetting] =
    Context.environment["CARAMELO_WARNINGS_AS_ERRORS"] == nil ? [] : [.treatAllWarnings(as: .error)]
/// The settings of every target.
let strict: [SwiftSetting] =
    [
        .swiftLanguageMode(.v6),
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("MemberImportVisibility"),
    ] + warnings
/// The C wrappers besides: each unsafe use is marked where it stands.
let wrapper: [SwiftSetting] = strict + [.strictMemorySafety()]

let log = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let coreMetrics = Target.Dependency.product(name: "CoreMetrics", package: "swift-metrics")
let lifecycle = Target.Dependency.product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let signals = Target.Dependency.product(name: "UnixSignals", package: "swift-service-lifecycle")
let tracing = Target.Dependency.product(name: "Tracing", package: "swift-distributed-tracing")
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioHTTP = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let arguments = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let subprocess = Target.Dependency.product(name: "Subprocess", package: "swift-subprocess")
let system = Target.Dependency.product(name: "SystemPackage", package: "swift-system")

/// Module names are unique among all packages that a program uses, so each of ours begins with `Caramelo`.
func module(_ path: String) -> String { "Caramelo" + (path.split(separator: "/").last ?? "") }

/// A module that the services share, in `Shared/<path>`.
func shared(
    _ path: String, _ dependencies: [Target.Dependency] = [], isWrapper: Bool = false, except files: [String] = []
) -> Target {
    .target(
        name: module(path), dependencies: dependencies, path: "Shared/" + path, exclude: files,
        swiftSettings: isWrapper ? wrapper : strict)
}

/// A C library, by a module map in `Shared/Drivers/C/<name>`.
func library(_ name: String, pkgConfig: String? = nil, from packages: String...) -> Target {
    .systemLibrary(
        name: "CarameloC" + name, path: "Shared/Drivers/C/" + name, pkgConfig: pkgConfig, providers: [.apt(packages)])
}

/// One service, built from the folder `Services/<name>`; with `hasFiles` also from its SQL, Lua and the like.
func service(_ name: String, _ dependencies: [Target.Dependency] = [], hasFiles: Bool = false) -> Target {
    .executableTarget(
        name: "Caramelo" + name,
        dependencies: [
            "CarameloRuntime", "CarameloContract", "CarameloLocking", "CarameloTime", log, metrics, arguments,
        ] + dependencies,
        path: "Services/" + name, swiftSettings: strict, plugins: hasFiles ? ["CarameloEmbedFiles"] : [])
}

/// A library for tools or tests.
func support(_ path: String, _ dependencies: [Target.Dependency] = [], except files: [String] = []) -> Target {
    .target(
        name: module(path), dependencies: dependencies + ["CarameloLocking"], path: path, exclude: files,
        swiftSettings: strict)
}

/// A program that is not a service.
func tool(
    _ name: String, in folder: String, _ dependencies: [Target.Dependency], except files: [String] = []
) -> Target {
    .executableTarget(
        name: name, dependencies: dependencies + ["CarameloLocking"], path: folder, exclude: files,
        swiftSettings: strict)
}

/// The tests of one module, in `Tests/Modules/<name>Tests`, or of several in another folder.
func tests(
    _ name: String, in folder: String = "Modules", of module: Target.Dependency? = nil,
    _ dependencies: [Target.Dependency] = [],
    except files: [String] = []
) -> Target {
    .testTarget(
        name: name + "Tests", dependencies: [module ?? .byName(name: "Caramelo" + name)] + dependencies,
        path: "Tests/\(folder)/\(name)Tests", exclude: files, swiftSettings: strict)
}

// Linux only: the code imports Glibc. `platforms:` can't express that, because it only sets minimum versions.
let package = Package(
    name: "caramelo",
    products: [
        .executable(name: "booking-intake", targets: ["CarameloBookingIntake"]),
        .executable(name: "pricing", targets: ["CarameloPricing"]),
        .executable(name: "candy-accounting", targets: ["CarameloCandyAccounting"]),
        .executable(name: "stats", targets: ["CarameloStats"]),
        .executable(name: "assistant", targets: ["CarameloAssistant"]),
        .executable(name: "notifier", targets: ["CarameloNotifier"]),
        .executable(name: "dead-letter", targets: ["CarameloDeadLetter"]),
        .executable(name: "bookings", targets: ["CarameloBookings"]),
        // For other teams (Shared/Examples/swift): the client and the messages. Of the C libraries it needs librabbitmq
        // only.
        .library(name: "CarameloClient", targets: ["CarameloClient", "CarameloContract"]),
    ],
    dependencies: [
        // A request can end servers built on earlier versions (CVE-2026-28980).
        .package(url: "https://github.com/apple/swift-nio", from: "2.100.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.12.0"),
        .package(url: "https://github.com/apple/swift-metrics", from: "2.5.0"),
        .package(url: "https://github.com/apple/swift-distributed-tracing", from: "1.7.3"),
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.5.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.6.0"),
        // Without its default trait, which only adds API for Foundation's types.
        .package(url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.2", traits: []),
        .package(url: "https://github.com/apple/swift-system", from: "1.5.0"),
        .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", from: "0.2.0"),
    ],
    targets: [
        library("RabbitMQ", pkgConfig: "librabbitmq", from: "librabbitmq-dev"),
        library("LibPQ", pkgConfig: "libpq", from: "libpq-dev"),
        // No pkgConfig: hiredis' flags are refused by SwiftPM with a warning on every build.
        library("Hiredis", from: "libhiredis-dev"),
        library("Curl", pkgConfig: "libcurl", from: "libcurl4-openssl-dev"),
        // Comes with librabbitmq-dev, which is built on it.
        library("Crypto", pkgConfig: "openssl", from: "libssl-dev"),
        // No pkgConfig: minizip's adds a folder of its own, from which other headers would be taken.
        library("Workbook", from: "libminizip-dev", "libexpat1-dev"),
        library("Zlib", from: "zlib1g-dev"),
        library("Glibc", from: "libc6-dev"),

        .plugin(name: "CarameloEmbedFiles", capability: .buildTool(), path: "Shared/EmbedFiles"),
        shared("Locking"),
        shared("Random"),
        shared("Encodings"),
        shared("Drivers/Connections", ["CarameloCCrypto", "CarameloEncodings", "CarameloLocking"]),
        shared("Drivers/Zlib", ["CarameloCZlib"]),
        shared("Contract", ["CarameloEncodings"]),
        shared("Time", ["CarameloContract", "CarameloLocking"]),
        shared("Drivers/AMQP", ["CarameloCRabbitMQ", "CarameloConnections"], isWrapper: true),
        shared(
            "Drivers/Postgres",
            ["CarameloCLibPQ", "CarameloConnections", "CarameloEncodings", "CarameloLocking", metrics], isWrapper: true),
        shared(
            "Drivers/Redis", ["CarameloCCrypto", "CarameloCHiredis", "CarameloConnections", metrics], isWrapper: true),
        shared(
            "Drivers/SMTP",
            ["CarameloCCurl", "CarameloConnections", "CarameloContract", "CarameloEncodings", "CarameloLocking"],
            isWrapper: true),
        shared("Drivers/Workbook", ["CarameloCWorkbook", "CarameloCZlib", "CarameloContract"], isWrapper: true),
        shared("Client", ["CarameloAMQP", "CarameloConnections", "CarameloContract", "CarameloLocking"]),
        shared(
            "Presentation/CommandLine",
            [
                "CarameloAMQP", "CarameloClient", "CarameloConnections", "CarameloContract", "CarameloLanguages",
                arguments,
            ]),
        shared("Drivers/HTTP", ["CarameloCCurl", "CarameloConnections"]),
        .target(
            name: "CarameloManagement",
            dependencies: ["CarameloCCrypto", "CarameloConnections", "CarameloContract", "CarameloHTTP"],
            path: "Shared/Drivers/Management", swiftSettings: strict, plugins: ["CarameloEmbedFiles"]),
        shared("Presentation/Languages", ["CarameloContract", "CarameloTime"]),
        shared("Presentation/HTML", ["CarameloContract", "CarameloLanguages"]),
        shared(
            "Health",
            ["CarameloClient", "CarameloContract", "CarameloHTML", "CarameloLanguages", "CarameloLocking"]),
        shared("Presentation/History", ["CarameloClient", "CarameloContract", "CarameloLanguages", "CarameloTime"]),
        shared("Presentation/Ledger", ["CarameloContract", "CarameloLanguages", "CarameloTime", "CarameloWorkbook"]),
        shared(
            "Runtime",
            [
                "CarameloAMQP", "CarameloCGlibc", "CarameloConnections", "CarameloContract", "CarameloZlib",
                "CarameloLocking", "CarameloTime", log, metrics, coreMetrics, lifecycle, tracing, signals, nioCore,
                nioHTTP, subprocess, system, .product(name: "NIOPosix", package: "swift-nio"),
            ], except: ["Health/SlowReplicas.md"]),
        .target(
            name: "CarameloWebPages",
            dependencies: [
                "CarameloCCrypto", "CarameloContract", "CarameloEncodings", "CarameloHTML", "CarameloLanguages",
                "CarameloLocking", "CarameloRuntime", log,
            ],
            path: "Shared/Presentation/WebPages", swiftSettings: strict, plugins: ["CarameloEmbedFiles"]),

        service(
            "BookingIntake", ["CarameloAMQP", "CarameloClient", "CarameloConnections", "CarameloPostgres", lifecycle],
            hasFiles: true),
        service("Pricing"),
        service("CandyAccounting"),
        service(
            "Stats",
            [
                "CarameloAMQP", "CarameloClient", "CarameloCommandLine", "CarameloHealth", "CarameloHistory",
                "CarameloHTML", "CarameloLanguages", "CarameloLedger", "CarameloRedis", "CarameloWebPages",
                "CarameloWorkbook",
            ], hasFiles: true),
        service(
            "Assistant",
            ["CarameloAMQP", "CarameloClient", "CarameloConnections", "CarameloHTTP", "CarameloLanguages"]),
        service(
            "Notifier",
            ["CarameloAMQP", "CarameloClient", "CarameloConnections", "CarameloLanguages", "CarameloSMTP", lifecycle]),
        service(
            "DeadLetter",
            [
                "CarameloAMQP", "CarameloClient", "CarameloCommandLine", "CarameloConnections", "CarameloEncodings",
                "CarameloZlib",
                "CarameloHTML", "CarameloLanguages", "CarameloManagement", "CarameloWebPages", subprocess, system,
            ], hasFiles: true),
        .executableTarget(
            name: "CarameloBookings",
            dependencies: [
                "CarameloAMQP", "CarameloClient", "CarameloCommandLine", "CarameloConnections", "CarameloContract",
                "CarameloEncodings", "CarameloHealth", "CarameloHistory", "CarameloLanguages", "CarameloLedger",
                "CarameloLocking",
                "CarameloManagement", "CarameloTime", "CarameloWorkbook", arguments, signals,
            ], path: "Services/CLI/Bookings", swiftSettings: strict),
    ]
)

// MARK: Tools and tests

let experiments = shared(
    "Experiments",
    ["CarameloAMQP", "CarameloClient", "CarameloCommandLine", "CarameloContract", "CarameloHTML", arguments, signals])
let harness = support(
    "Shared/Tools/Harness",
    [
        "CarameloAMQP", "CarameloClient", "CarameloConnections", "CarameloContract", "CarameloCGlibc",
        "CarameloExperiments", "CarameloHTTP", "CarameloPostgres", "CarameloRuntime",
    ])
let demo = tool(
    "caramelo-demo", in: "Shared/Tools/Demo",
    ["CarameloClient", "CarameloCommandLine", "CarameloContract", "CarameloLanguages", "CarameloRandom", arguments])
let bench = tool(
    "caramelo-bench", in: "Shared/Tools/Bench",
    [
        "CarameloAMQP", "CarameloChecking", "CarameloClient", "CarameloCommandLine", "CarameloContract",
        "CarameloHTML", "CarameloLanguages", "CarameloRandom", "CarameloRuntime", "CarameloHarness", arguments,
        .product(name: "Histogram", package: "hdrhistogram-swift"),
    ])
let chaos = [
    support("Services/CLI/Chaos/Model"),
    support(
        "Services/CLI/Chaos/Checking",
        [
            "CarameloAMQP", "CarameloClient", "CarameloContract", "CarameloModel", "CarameloExperiments",
            "CarameloRandom",
        ]),
    support(
        "Services/CLI/Chaos/Verifier",
        [
            "CarameloAMQP", "CarameloChecking", "CarameloClient", "CarameloCommandLine", "CarameloContract",
            "CarameloExperiments", "CarameloHealth", "CarameloHTML", "CarameloLanguages", "CarameloModel",
            "CarameloRandom", arguments,
        ]),
    tool(
        "caramelo-chaos", in: "Services/CLI/Chaos/Command",
        [
            "CarameloClient", "CarameloCommandLine", "CarameloExperiments", "CarameloLanguages", "CarameloVerifier",
            arguments,
        ]),
    tool(
        "caramelo-faults", in: "Shared/Tools/Faults",
        [
            "CarameloAMQP", "CarameloChecking", "CarameloClient", "CarameloCommandLine", "CarameloContract",
            "CarameloHarness", "CarameloLanguages", "CarameloModel", "CarameloPostgres", "CarameloRandom",
            "CarameloRuntime", "CarameloVerifier", arguments,
        ]),
]

/// What the default tier of `./dev test` needs.
let editTests = [
    tool("caramelo-routes", in: "Shared/Tools/Routes", ["CarameloContract"]),
    support("Tests/Fakes/MailServer", ["CarameloSupport"], except: ["server.py"]),
    support(
        "Tests/Support", ["CarameloAMQP", "CarameloContract", "CarameloHarness", "CarameloRuntime"],
        except: ["moving_address.py", "extra-server"]),
    tests(
        "Connections",
        ["CarameloAMQP", "CarameloCCrypto", "CarameloPostgres", "CarameloRedis", "CarameloSMTP", "CarameloSupport"]),
    tests("Contract", ["CarameloClient", "CarameloRandom", "CarameloSupport"]),
    tests("AMQP"),
    tests("CommandLine", ["CarameloLanguages"]),
    tests("Languages", ["CarameloContract", "CarameloRandom"]),
    tests("Time", ["CarameloContract", "CarameloSupport"]),
    tests(
        "Runtime",
        [
            "CarameloAMQP", "CarameloConnections", "CarameloContract", "CarameloLocking", "CarameloSupport",
            "CarameloTime", log, coreMetrics, lifecycle, nioCore, nioHTTP,
        ]),
    tests(
        "DeadLetter",
        [
            "CarameloAMQP", "CarameloConnections", "CarameloContract", "CarameloRandom", "CarameloRuntime",
            "CarameloSupport",
        ]),
    tests(
        "Stats",
        [
            "CarameloContract", "CarameloLanguages", "CarameloRedis", "CarameloRuntime", "CarameloSupport",
            "CarameloHistory", "CarameloTime", "CarameloWebPages", "CarameloWorkbook", log,
        ]),
    tests(
        "Assistant", ["CarameloContract", "CarameloLanguages", "CarameloRandom", "CarameloTime"],
        except: ["questions.txt"]),
    tests(
        "BookingIntake",
        [
            "CarameloAMQP", "CarameloConnections", "CarameloContract", "CarameloPostgres", "CarameloRuntime",
            "CarameloClient", "CarameloHistory", "CarameloLanguages", "CarameloPricing", "CarameloRandom",
            "CarameloSupport", "CarameloTime", log,
        ], except: ["comments.json"]),
    tests("Pricing", ["CarameloContract", "CarameloRandom"]),
    tests(
        "Notifier",
        [
            "CarameloAMQP", "CarameloContract", "CarameloMailServer", "CarameloRuntime", "CarameloSMTP",
            "CarameloSupport", "CarameloTime", log,
        ]),
    tests(
        "Bookings",
        [
            "CarameloClient", "CarameloCWorkbook", "CarameloContract", "CarameloHealth", "CarameloHistory",
            "CarameloHTML", "CarameloLanguages", "CarameloLedger", "CarameloTime", "CarameloWorkbook",
        ]),
    tests("Smoke", in: "System", of: "CarameloSupport", ["CarameloClient", "CarameloContract", "CarameloMailServer"]),
]

let otherTests = [
    tests("Postgres", ["CarameloConnections", "CarameloSupport"]),
    tests("Redis", ["CarameloConnections", "CarameloSupport"]),
    tests("SMTP", ["CarameloConnections", "CarameloMailServer", "CarameloSupport"]),
    tool("poison-consumer", in: "Tests/Fakes/Poison", ["CarameloContract", "CarameloRuntime", log]),
    tests(
        "Model", in: "System",
        ["CarameloAMQP", "CarameloChecking", "CarameloClient", "CarameloContract", "CarameloSupport"]),
    tests(
        "Chaos", in: "System", of: "caramelo-faults",
        [
            "CarameloAMQP", "CarameloChecking", "CarameloContract", "CarameloHealth", "CarameloHTML", "CarameloModel",
            "CarameloSupport", "CarameloVerifier",
        ]),
    tests("Bench", in: "System", of: "caramelo-bench", ["CarameloAMQP", "CarameloContract", "CarameloSupport"]),
    tests(
        "Integration", in: "System", of: "CarameloSupport",
        [
            "CarameloAMQP", "CarameloChecking", "CarameloClient", "CarameloContract", "CarameloMailServer",
            "CarameloRedis",
        ]),
    tests("Cluster", in: "System", of: "CarameloSupport", ["CarameloAMQP", "CarameloClient", "CarameloContract"]),
]

/// Services with deliberate defects, which the chaos verifier must find.
func brokenServices() -> [Target] {
    let runtime: [Target.Dependency] = ["CarameloRuntime", "CarameloContract", "CarameloTime", log, metrics, arguments]
    let intake = tool(
        "broken-intake", in: "Tests/Fakes/Broken/Intake",
        runtime + ["CarameloAMQP", "CarameloClient", "CarameloConnections", "CarameloPostgres", lifecycle],
        except: ["Service/Rows/Flights/SeatCounts.swift", "Service/Trips/TripChangeCommand.swift"])
    intake.plugins = ["CarameloEmbedFiles"]
    return [intake, tool("broken-stats", in: "Tests/Fakes/Broken/Stats", runtime + ["CarameloRedis"])]
}

/// The program of `.dev/fuzz.bash`. It has links to source files, because SwiftPM can't link one program into another,
/// and the runtime would add SwiftNIO to the build.
@MainActor func fuzzer() -> Target {
    let bookings = package.targets.filter { $0.name == "CarameloBookings" }.flatMap(\.dependencies)
    return .executableTarget(
        name: "caramelo-fuzz", dependencies: bookings + ["CarameloCWorkbook", "CarameloCZlib", "CarameloZlib"],
        path: "Tests/Fuzz",
        exclude: ["Linked/Bookings/Bookings.swift", "words.dict"], swiftSettings: strict)
}

// SwiftPM builds either one product or all targets, and links all tests into one program. `./dev` therefore selects the
// targets that a command needs besides the services and `bookings`.
let usualTargets = [experiments, harness, demo, bench] + chaos + editTests + otherTests
switch Context.environment["CARAMELO_TARGETS"] {
case "services": break
case "demo": package.targets += [demo]
case "products": package.targets += [experiments, harness] + chaos
case "bench": package.targets += [experiments, harness, bench] + chaos
case "edit": package.targets += [experiments, harness] + editTests
case "fuzz": package.targets += [fuzzer()]
case "drivers":
    let names = ["Connections", "AMQP", "Postgres", "Redis", "SMTP", "Runtime", "Smoke"].map { $0 + "Tests" }
    package.targets +=
        [experiments, harness] + (editTests + otherTests).filter { $0.type == .regular || names.contains($0.name) }
    // The other tests of that folder would need `bookings` and its modules.
    let workbook = tests("Bookings", of: "CarameloWorkbook", ["CarameloCWorkbook", "CarameloContract"])
    workbook.sources = ["SampleWorkbook.swift", "WorkbookTests.swift"]
    package.targets += [workbook]
case "all": package.targets += usualTargets + brokenServices()
default: package.targets += usualTargets
}
if package.targets.contains(where: { $0.name == "caramelo-chaos" }) {
    package.products.append(.executable(name: "caramelo-chaos", targets: ["caramelo-chaos"]))
}
