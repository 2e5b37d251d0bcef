<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Arr;
use Illuminate\Support\Str;
use Symfony\Component\Process\ExecutableFinder;
use Symfony\Component\Process\Process;

/**
 * What pogod reads in the text of a pogod.toml. A ${VARIABLE} stays as it is written, since only the server knows it.
 *
 * @internal
 */
final class Toml
{
    /** False if this machine has no pogod that reads drafts. */
    public readonly bool $isChecked;

    /** Why a node would not start with the text. */
    public readonly ?string $refusal;

    /** @var list<array{table: string, key: string, value: mixed, where: string}> */
    private readonly array $settings;

    public static function of(?string $text): self
    {
        static $known = [];

        return $known[(string) $text] ??= new self((string) $text);
    }

    /**
     * Runs a command of pogod to its end, or returns null if it cannot be started.
     *
     * @param list<string> $arguments
     */
    public static function ask(array $arguments, string $directory, string $input = ''): ?Process
    {
        $command = [(new ExecutableFinder())->find('pogod', 'pogod', [dirname(PHP_BINARY)]), ...$arguments];

        return rescue(fn () => tap(new Process($command, $directory, input: $input))->run(), report: false);
    }

    private function __construct(string $text)
    {
        // The checkout's own data directory may be too long for a socket.
        $pogod = self::ask(['config', 'show', '--json', '--draft', '--data=/draft'], base_path(), $text);
        $answer = json_decode((string) $pogod?->getOutput(), true);

        $this->refusal = $pogod?->getExitCode() === 1 ? Str::before((string) $pogod?->getErrorOutput(), "\n") : null;
        $this->isChecked = isset($answer['settings']) || $this->refusal !== null;
        $this->settings = $answer['settings'] ?? self::guess($text);
    }

    /** Whether any value names a file. */
    public function names(string $file): bool
    {
        return str_contains(implode("\n", Arr::flatten(array_column($this->settings, 'value'))), $file);
    }

    public function has(string $table): bool
    {
        return in_array($table, array_column($this->settings, 'table'), true);
    }

    /** @return list<mixed> a column, such as "where", of a key in "[web]" or in each "[[worker]]" */
    public function get(string $table, string $key, string $column = 'value'): array
    {
        return collect($this->settings)->where('table', $table)->where('key', $key)->pluck($column)->all();
    }

    /** Stands in for pogod's answer. It knows only the form that the installer writes: a header or a key a line. */
    private static function guess(string $text): array
    {
        $settings = [];
        $table = '';
        foreach (explode("\n", $text) as $index => $line) {
            $parts = explode('=', Str::before($line, '#'), 2) + ['', ''];
            [$key, $value] = array_map(fn (string $part): string => trim($part, " \t\r\"'\u{FEFF}"), $parts);

            $table = str_starts_with($key, '[') ? str_replace(' ', '', $key) : $table;
            $value = ['true' => true, 'false' => false][$value] ?? $value;
            $settings[] = ['table' => $table, 'key' => $key, 'value' => $value, 'where' => ':' . ($index + 1)];
        }

        return $settings;
    }
}
