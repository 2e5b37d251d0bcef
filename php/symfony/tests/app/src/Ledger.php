<?php

namespace App;

/** What handlers have done, one line each, for the test to read. */
final class Ledger
{
    private const FILE = __DIR__ . '/../var/ledger';
    private const OF_REQUEST = ['REQUEST_METHOD' => 1, 'REQUEST_URI' => 1, 'HTTP_HOST' => 1, 'SCRIPT_NAME' => 1];

    /** Returns how often the ledger has the line now. */
    public static function note(string $line): int
    {
        file_put_contents(self::FILE, "$line\n", FILE_APPEND | LOCK_EX);

        return count(array_keys(file(self::FILE, FILE_IGNORE_NEW_LINES), $line, true));
    }

    /** Takes the step for this try; the last one repeats. Once the file var/mended exists, all goes well. */
    public static function act(string $name, array $steps): void
    {
        $step = $steps[self::note("begin $name") - 1] ?? end($steps);
        $mended = fn () => file_exists(__DIR__ . '/../var/mended');

        while ($step === 'hang' && !$mended()) {
            usleep(10_000);
        }
        match ($mended() ? 'ok' : $step) {
            'throw' => throw new \RuntimeException("$name went wrong"),
            'ramble' => throw new \LengthException(str_repeat('ö', 10_000)),
            'fault' => throw new \Error($name),
            'crash' => self::crash(),
            'kill' => posix_kill(getmypid(), 9),
            'query' => self::awaitLockOfDatabase(),
            'exit' => exit(0),
            'swell' => ini_set('memory_limit', '64M') . str_repeat('x', 1 << 30),
            'fill' => self::fillMemory(),
            'look' => self::note('saw ' . json_encode(array_intersect_key($_SERVER, self::OF_REQUEST))),
            'tray' => self::note(\Pogod\Remote\Tray::ofProcess()->isOpen() ? 'tray open' : 'tray closed'),
            'notes' => self::note(shell_exec('ls -l /proc/' . getmypid() . '/fd | grep -c progress.tray-') > 0
                ? 'tray open'
                : 'tray closed'),
            'ok' => self::note("done $name"),
        };
    }

    /** The job of a remote worker that is killed would wait for its time-out, so that one gets a fatal error. */
    public static function crash(): void
    {
        extension_loaded('pogo') ? posix_kill(getmypid(), 9) : eval('function strlen() {}');
    }

    /** PHP runs no signal handler until the query returns. */
    private static function awaitLockOfDatabase(): void
    {
        (new \PDO('sqlite:var/busy.sqlite', options: [\PDO::ATTR_TIMEOUT => 3600]))->exec('begin immediate');
    }

    /** Leaves no room for the code that runs after the error. */
    private static function fillMemory(): never
    {
        ini_set('memory_limit', '32M');
        mt_srand(1);
        for ($chain = [];;) {
            $chain = [$chain, str_repeat('x', mt_rand(1, 3000))];
        }
    }
}
