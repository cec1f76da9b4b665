import Foundation
import PackagePlugin

/// Compiles a module's other files into it as texts: `Comments/words.tsv` becomes `Embedded.words_tsv`.
///
/// SwiftPM's own `embedInCode` writes arrays of numbers, for which the compiler needs a second every 4 kB.
@main
struct EmbedFiles: BuildToolPlugin {
    private static let kinds = ["css", "js", "json", "lua", "sql", "svg", "tsv"]

    /// Its arguments are the Swift file to write, then the files to embed.
    private static let script = #"""
        exec >"$0"
        echo 'enum Embedded {'
        for file; do
            printf 'static let %s = ####"""\n' "$(basename "$file" | tr .- __)"
            cat "$file"
            printf '\n"""%s\n' '####'
        done
        echo '}'
        """#

    func createBuildCommands(context: PluginContext, target: any Target) -> [Command] {
        let files = target.sourceModule?.sourceFiles.map(\.url).filter { Self.kinds.contains($0.pathExtension) } ?? []
        let output = context.pluginWorkDirectoryURL.appending(path: "Embedded.swift")
        return [
            .buildCommand(
                displayName: "Embedding the files of \(target.name)", executable: URL(filePath: "/bin/sh"),
                arguments: ["-ec", Self.script, output.path] + files.map(\.path).sorted(), inputFiles: files,
                outputFiles: [output])
        ]
    }
}
