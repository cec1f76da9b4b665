import Foundation

/// Returns the URL of a file in this repository, given its path relative to the root.
package func projectFile(_ path: String) -> URL {
    URL(filePath: #filePath).appending(path: "../../../../" + path).standardized
}
