<?php

declare(strict_types=1);

namespace Pogod\Check;

use Generator;

/**
 * What runs an application's commands on this machine, as far as this user can see it.
 *
 * @internal
 */
final class Machine
{
    /** The node gives this variable to the commands of its schedules. */
    private const OF_SCHEDULE = 'POGO_SCHEDULE=';

    public function __construct(private readonly string $directory)
    {
    }

    /** The path of a release that outlasts the next deployment: its link "current", if it has one. */
    public static function lasting(string $directory): string
    {
        $link = dirname($directory, 2) . '/current';

        return @realpath($link) === realpath($directory) ? $link : $directory;
    }

    /** Names a crontab or a process with a command that matches. */
    public function whatRuns(string $pattern): ?string
    {
        foreach ($this->crontabs() as $name => $text) {
            $lines = preg_grep($pattern, preg_grep('/^\s*#/', explode("\n", $text), PREG_GREP_INVERT));
            if (array_filter($lines, $this->namesApplication(...)) !== []) {
                return $name;
            }
        }

        foreach (glob('/proc/[0-9]*') ?: [] as $process) {
            $command = strtr(self::read("$process/cmdline"), "\0", ' ');
            $isOurs = preg_match($pattern, $command) && $this->namesApplication("$command $process/cwd");
            if ($isOurs && !str_contains(self::read("$process/environ"), self::OF_SCHEDULE)) {
                return 'the process ' . basename($process);
            }
        }

        return null;
    }

    /** @return Generator<string, string> */
    private function crontabs(): Generator
    {
        $ofPackages = preg_grep('~/[\w-]+$~', glob('/etc/cron.d/*') ?: []); // cron skips a name with a dot
        $ofUsers = [...glob('/var/spool/cron/*') ?: [], ...glob('/var/spool/cron/crontabs/*') ?: []]; // for root
        foreach (['/etc/crontab', ...$ofPackages, ...$ofUsers] as $file) {
            yield $file => self::read($file);
        }
        if (function_exists('shell_exec')) {
            yield 'your crontab' => (string) shell_exec('crontab -l 2>/dev/null');
        }
    }

    /** Whether a word of the command is a path in any release. cron begins in the home directory. */
    private function namesApplication(string $command): bool
    {
        $hasReleases = self::lasting($this->directory) !== $this->directory;
        $own = $hasReleases ? dirname($this->directory) : $this->directory;
        $home = (string) getenv('HOME');
        preg_match_all('/(?|"([^"]*)"|\'([^\']*)\')/', $command, $quoted);

        foreach ([...preg_split('/[\s;&|<>()"\'\0]+/', $command), ...$quoted[1]] as $word) {
            $path = preg_replace('~^(\~|\$HOME|\${HOME})/~', '', $word);
            $isRelative = in_array($path, ['', 'artisan', 'bin/console'], true); // to the directory of a cd
            $real = $isRelative ? '' : @realpath(str_starts_with($path, '/') ? $path : "$home/$path");
            if (str_starts_with("$real/", realpath($own) . '/')) {
                return true;
            }
        }

        return false;
    }

    private static function read(string $file): string
    {
        return (string) @file_get_contents($file);
    }
}
