extension Contract {
    /// The version of Caramelo. `./dev generate` copies it to the chart, the image and the manual.
    public static let version = "2.1.0"
}
