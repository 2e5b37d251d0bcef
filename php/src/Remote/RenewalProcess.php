<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Clock;
use Pogod\Http\Api;
use Pogod\Settings\Setting;

/**
 * The other side of Renewal. Its input has the settings, and then a line for each lease that begins (+) or ends (-).
 *
 * @internal
 */
final class RenewalProcess
{
    /** Seconds between two renewals. Each lasts for 45. */
    private const EVERY = 10.0;

    /** Microseconds in which lines gather. */
    private const NAP = 20_000;

    /** @var array<string, float> when each path is due */
    private array $dueAt = [];

    private function __construct(private readonly int $worker, private readonly Cluster $cluster)
    {
    }

    public static function run(int $worker): void
    {
        [$settings, Setting::$simpleHttp] = unserialize((string) base64_decode((string) fgets(STDIN)));
        // @mago-expect analysis:too-few-arguments Api::settings() has them all
        $process = new self($worker, new Cluster(new Api(...$settings)));

        do {
            usleep(self::NAP);
        } while ($process->read(min([Clock::now() + 600, ...array_values($process->dueAt)])) && $process->renew());
    }

    /** Waits for a line until then, and takes all that have come. False: the worker has ended. */
    private function read(float $until): bool
    {
        while (WatchdogProcess::awaitInput($until)) {
            $line = fgets(STDIN);
            if ($line === false) {
                return false;
            }

            $path = substr($line, 1, -1);
            if ($line[0] === '+') {
                $this->dueAt[$path] = Clock::now() + self::EVERY;
            } else {
                unset($this->dueAt[$path]);
            }
            $until = 0.0;
        }

        return true;
    }

    /** False: the worker has ended. */
    private function renew(): bool
    {
        foreach (array_filter($this->dueAt, static fn (float $at): bool => $at <= Clock::now()) as $path => $_) {
            if (!$this->signal('0')) { // a forked child may keep the input open
                return false;
            }

            $answer = $this->cluster->call($path, [], patience: 0.0)->answer;
            if (!$this->read(0.0)) {
                return false;
            }
            if (!isset($this->dueAt[$path])) {
                continue;
            }

            if ($answer->says('not_held')) {
                error_log("pogod: process $this->worker is killed, because its job was deleted or taken from it.");
                $this->signal('KILL');

                return false;
            }
            $this->dueAt[$path] = Clock::now() + ($answer->isAccepted() ? self::EVERY : 1.0);
        }

        return true;
    }

    /** PHP may lack the extension posix. */
    private function signal(string $name): bool
    {
        $shell = proc_open("kill -s $name $this->worker 2>/dev/null", [], $pipes);

        return $shell === false || proc_close($shell) === 0;
    }
}
