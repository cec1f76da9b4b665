// swift-tools-version: 6.3
import PackageDescription

// The git URL from which you cloned Caramelo.
let caramelo = Context.environment["CARAMELO_URL"] ?? "https://git.example.com/caramelo.git"

let package = Package(
    name: "booking",
    dependencies: [.package(url: caramelo, from: "2.0.0")],
    targets: [
        .executableTarget(name: "booking", dependencies: [.product(name: "CarameloClient", package: "caramelo")])
    ]
)
