<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * Reads and edits the text of a pogod.toml, and keeps its comments and its layout. It knows only tables with a header.
 *
 * @internal
 */
final class Toml
{
    /** Whether a value names a file, outside a comment. */
    public static function names(string $toml, string $file): bool
    {
        return (bool) preg_match('/^[^#\n]*' . preg_quote($file, '/') . '/m', $toml);
    }

    /** @return list<string> the lines below each header of that name, such as "web" or "websocket.app" */
    public static function tables(string $toml, string $name): array
    {
        preg_match_all('/' . self::header($name) . '((?:(?![ \t]*\[).*\n?)*+)/m', $toml, $found);

        return $found[1];
    }

    /** A value without its quotes. Of a list or an inline table, it returns only the beginning. $key is a pattern. */
    public static function value(string $table, string $key): ?string
    {
        $isFound = preg_match("/^[ \\t]*$key\\s*=\\s*(?|\"([^\"]*)\"|'([^']*)'|([^\\s#]+))/m", $table, $found);

        return $isFound ? $found[1] : null;
    }

    /** Adds lines at the top of a table, which may be missing. */
    public static function withLines(string $toml, string $name, string $lines): string
    {
        $add = static fn (array $header): string => rtrim($header[0], "\n") . "\n$lines\n";
        $changed = (string) preg_replace_callback('/' . self::header($name) . '/m', $add, $toml, 1, $count);

        return $count > 0 ? $changed : "$toml\n[$name]\n$lines\n";
    }

    /** Changes a key of a table from false to true. */
    public static function withTrue(string $toml, string $name, string $key): string
    {
        $pattern = '/' . self::header($name) . "(?:(?![ \\t]*\\[).*\\n)*?[ \\t]*$key\\s*=\\s*\\Kfalse/m";

        return (string) preg_replace($pattern, 'true', $toml, 1);
    }

    private static function header(string $name): string
    {
        return '^[ \t]*\[\[?[ \t]*' . preg_quote($name, '/') . '[ \t]*\].*\n?';
    }
}
