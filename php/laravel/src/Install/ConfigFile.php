<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Arr;
use Illuminate\Support\Facades\File;

/**
 * Finds out which variables a file of config/ reads. It tries the file, because its text would mislead: that may name
 * several variables, or one in a comment.
 *
 * @internal
 */
final class ConfigFile
{
    /** @param string $name such as "queue" */
    public function __construct(private readonly string $name)
    {
    }

    /**
     * The variable that chooses the file's `default`, or null if none of them does.
     *
     * @param non-empty-list<string> $variables that of the newest Laravel first
     */
    public function variableOfDefault(array $variables): ?string
    {
        // From 11 on, Laravel's own file fills in what the application's leaves out.
        if ((int) app()->version() >= 11 && !array_key_exists('default', $this->read())) {
            return $variables[0];
        }

        return Arr::first($variables, fn (string $variable): bool => $this->follows('default', $variable));
    }

    public function follows(string $key, string $variable): bool
    {
        $before = $_SERVER;
        $_SERVER[$variable] = $probe = 'the name of nothing';

        try {
            return ($this->read()[$key] ?? null) === $probe;
        } finally {
            $_SERVER = $before;
        }
    }

    /** @return array<string, mixed> */
    private function read(): array
    {
        $path = config_path("$this->name.php");

        return File::exists($path) ? (array) File::getRequire($path, ['app' => app()]) : [];
    }
}
