<?php

// What the rows of all scenes are written in.

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Closure;
use Pogod\Tests\Seed;
use Pogod\Tests\Support\Fpm;
use RuntimeException;

function site(): Site
{
    return Site::$current;
}

/** So many repetitions, or fewer at a scale below 1. */
function times(int $count): int
{
    return max(2, (int) ($count * min(1, site()->scale)));
}

function text(int $bytes = 256): string
{
    return substr(str_repeat('The quick brown fox. ', intdiv($bytes, 21) + 1), 0, $bytes);
}

/** @return list<mixed> */
function many(int $count, Closure $make): array
{
    return array_map($make, range(1, $count));
}

/** Calls $work with each count of at most 500 that it takes to reach the total. */
function inChunks(int $total, Closure $work): void
{
    for (; $total > 0; $total -= 500) {
        $work(min(500, $total));
    }
}

/** A check: from now on, the count changes by so much. */
function changes(Closure $count, int $by): Closure
{
    $before = $count();

    return fn (): bool => $count() === $before + $by;
}

/** A check: the output has this text. Its numbers may have commas. */
function says(string|int $text): Closure
{
    return fn (string $output): bool => str_contains(str_replace(',', '', $output), (string) $text);
}

/** A check: the result is this. */
function gives(mixed $expected): Closure
{
    return fn (mixed $result): bool => $result === $expected;
}

/** The figure of a command, with its start. */
function command(string $line, Closure $check, float $per = 1): array
{
    $seconds = 120 * max(1, site()->scale);

    return Meter::processor(fn (): string => site()->run("exec $line", seconds: $seconds), $check, $per);
}

/** A job tells that it has run. */
function tick(int $count = 1): void
{
    file_put_contents(getenv('SITE') . '/ticks', str_repeat('.', $count), FILE_APPEND);
}

function ticks(): int
{
    clearstatcache();

    return is_file('ticks') ? filesize('ticks') : 0;
}

function awaitTicks(int $count): void
{
    Meter::await(fn (): bool => ticks() >= $count) || throw new RuntimeException('Its jobs have not run.');
}

/** What a job does that keeps its worker from the jobs behind it. */
function waitAtGate(): void
{
    tick();
    flock(fopen(getenv('SITE') . '/gate', 'c'), LOCK_SH);
}

/**
 * The figure of a worker's jobs, without their dispatch and its start.
 *
 * @param Closure $sendGate dispatches a job that calls waitAtGate()
 * @param int     $ticks    how often the jobs of $send call tick(); the figure is for one
 */
function worked(Closure $sendGate, Closure $send, int $ticks, Closure $check): array
{
    flock($gate = fopen('gate', 'ce'), LOCK_EX);
    $begun = ticks() + 1;
    $sendGate();
    awaitTicks($begun);
    $send();

    $work = function () use ($gate, $begun, $ticks): void {
        flock($gate, LOCK_UN);
        awaitTicks($begun + $ticks);
    };

    return Meter::processor($work, fn (): bool => ticks() === $begun + $ticks && $check(), $ticks);
}

/** What a job does to tell when it has started. */
function noteStart(): void
{
    file_put_contents(getenv('SITE') . '/started', hrtime(true));
    tick();
}

/** The median time from a dispatch to noteStart(). The first job waits for the worker's boot, and does not count. */
function timeToStart(Closure $send): array
{
    $random = Seed::randomizer();
    $waits = many(times(6), function () use ($send, $random): float {
        usleep($random->getInt(20_000, 60_000));
        [$next, $began] = [ticks() + 1, hrtime(true)];
        $send();
        awaitTicks($next);

        return ((int) site()->read('started') - $began) / 1e9;
    });

    return [collect($waits)->skip(1)->median(), 'clock'];
}

/** The figure of a page of php-fpm, which must answer "served". */
function page(string $path, Closure $check): array
{
    $fpm = new Fpm(site(), flags: site()->flags());
    $ask = fn (): string => $fpm::receive($fpm->send(site()->app . '/index.php', ['REQUEST_URI' => $path]));
    try {
        return Meter::loop(times(100), $ask, fn (string $body): bool => $body === 'served' && $check());
    } finally {
        $fpm->stop();
    }
}
