<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Str;
use Pogod\Laravel\Console;
use Pogod\Laravel\OuterEnvironment;
use Symfony\Component\Process\Exception\ExceptionInterface;
use Symfony\Component\Process\PhpExecutableFinder;
use Symfony\Component\Process\Process;

/**
 * Boots the application in a new process, to see what it makes of a new .env.
 *
 * @internal
 */
final class SecondBoot
{
    /** The application may print things of its own. */
    private const MARK = 'pogod-settings:';

    private const SECONDS = 60;

    /** Why the last boot has failed. */
    public string $error = '';

    /** @var array<string, string|false> */
    private readonly array $env;

    /** Make it before .env changes. */
    public function __construct(?string $environment)
    {
        $this->env = array_filter(['APP_ENV' => $environment]) + OuterEnvironment::changes();
    }

    /**
     * @param list<string> $keys of the configuration
     *
     * @return array<string, mixed>|null their values, or null if the application does not boot
     */
    public function read(array $keys): ?array
    {
        $code = 'require "vendor/autoload.php"; ' . self::class . '::answer(' . var_export($keys, true) . ');';
        $php = (new PhpExecutableFinder())->find(false) ?: 'php';

        try {
            $process = new Process([$php, '-r', $code], base_path(), $this->env, timeout: self::SECONDS);
            $process->run();
        } catch (ExceptionInterface $e) {
            $this->error = $e->getMessage();

            return null;
        }

        $this->error = Str::limit(Str::squish($process->getErrorOutput() . $process->getOutput()), 300);

        return preg_match('/^' . self::MARK . '(.*)$/m', $process->getOutput(), $found)
            ? json_decode($found[1], true)
            : null;
    }

    /**
     * Runs in the new process.
     *
     * @param list<string> $keys
     */
    public static function answer(array $keys): void
    {
        Console::actAs('pogod:install');
        Console::boot((string) getcwd());

        echo "\n", self::MARK, json_encode((object) config()->get($keys)), "\n";
    }
}
