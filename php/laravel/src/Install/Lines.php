<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;
use InvalidArgumentException;

/**
 * The text of .env or .gitignore, which is changed only where it must be.
 *
 * @internal
 */
final class Lines
{
    /** Matches every entry of .env, so that a line within a quoted value is not taken for one. */
    private const ENTRY = <<<'REGEX'
        /(*ANYCRLF)
        ^(?<head>
            (?:\xEF\xBB\xBF)? [ \t]* (?:export[ \t]+)? ["']? (?<name>[\w.]+) ["']? [ \t]* = (?:[ \t]+(?=[^\s\#]))?
        )
        (?: "(?:[^"\\]++|\\.)*+" | '[^'\r\n]*' | [^\s\#]* )
        /msx
        REGEX;

    private readonly string $original;
    private string $text;

    /** The file may be missing. */
    public function __construct(private readonly string $path)
    {
        $this->text = $this->original = File::exists($path) ? File::get($path) : '';
    }

    /** Sets a variable wherever it is defined, or else at the end. The value must need no quotes. */
    public function set(string $name, string $value): void
    {
        $found = false;
        $replace = function (array $entry) use ($name, $value, &$found): string {
            if ($entry['name'] !== $name) {
                return $entry[0];
            }
            $found = true;

            return $entry['head'] . $value;
        };

        $this->text = preg_replace_callback(self::ENTRY, $replace, $this->text)
            ?? throw new InvalidArgumentException(basename($this->path) . ': ' . preg_last_error_msg() . '.');

        if (!$found) {
            $this->append("$name=$value");
        }
    }

    /** Adds a line unless it is there. */
    public function add(string $line): void
    {
        if (!in_array($line, explode("\n", strtr($this->text, "\r", "\n")), true)) {
            $this->append($line);
        }
    }

    public function text(): string
    {
        return $this->text;
    }

    public function isChanged(): bool
    {
        return $this->text !== $this->original;
    }

    /** Writes what the file had before. */
    public function restore(): void
    {
        File::put($this->path, $this->original);
    }

    public function save(): void
    {
        File::put($this->path, $this->text);
    }

    private function append(string $line): void
    {
        $newline = str_contains($this->text, "\r\n") ? "\r\n" : "\n";
        if ($this->text !== '' && !str_ends_with($this->text, "\n")) {
            $this->text .= $newline;
        }

        $this->text .= $line . $newline;
    }
}
