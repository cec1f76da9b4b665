import Foundation
import PackagePlugin

/// A build plugin that compiles a module's resource files into string constants. For example, `Comments/words.tsv`
/// becomes `Embedded.words_tsv`.
///
/// SwiftPM's own `embedInCode` generates arrays of numbers, which take the compiler a second for every 4 kB.
@main
struct EmbedFiles: BuildToolPlugin {
    private static let kinds = ["css", "js", "json", "lua", "sql", "svg", "tsv"]

    /// The shell script that generates the source. Its arguments are the Swift file to write, and then the files to
    /// embed.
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
