<?php

declare(strict_types=1);

namespace Pogod\Check;

use Pogod\Node\Gateway;

/**
 * The application as one process has it: the caller of pogod:check, or the worker that runs its probe.
 *
 * @internal
 *
 * @phpstan-type Sight array{
 *     host: string, user: string, directory: string, php: string, extensions: list<string>,
 *     settings: array<string, string>, storage: string, mistakes: list<string>,
 *     found?: bool, read?: bool, wrote?: bool
 * }
 */
final class ProcessEnvironment
{
    /** These belong to a kind of process, and not to an application. */
    private const OWN_EXTENSIONS = ['pogo', 'pcntl', 'readline', 'xdebug', 'Zend OPcache'];

    /**
     * @param array<string, string> $settings on which all processes must agree; they are printed, so no secret
     * @param list<string>          $mistakes a line for each setting that is not understood
     */
    public function __construct(
        public readonly Gateway $node,
        public readonly string $directory,
        public readonly PrivateFiles $files,
        private readonly array $settings,
        public readonly array $mistakes,
    ) {
    }

    /** Stands for a secret among the settings. */
    public static function digest(string $secret): string
    {
        return substr(hash('sha256', $secret), 0, 6);
    }

    /** @return Sight */
    public function sight(): array
    {
        return [
            'host' => (string) gethostname(),
            'user' => self::user(),
            'directory' => realpath($this->directory) ?: $this->directory,
            'php' => PHP_MAJOR_VERSION . '.' . PHP_MINOR_VERSION,
            'extensions' => array_values(array_diff(get_loaded_extensions(), self::OWN_EXTENSIONS)),
            'settings' => $this->settings,
            'mistakes' => $this->mistakes,
            'storage' => $this->files->directory,
        ];
    }

    private static function user(): string
    {
        if (!function_exists('posix_geteuid') || !function_exists('posix_getpwuid')) {
            return getenv('USER') ?: 'an unknown user';
        }

        return posix_getpwuid(posix_geteuid())['name'] ?? (string) posix_geteuid();
    }
}
