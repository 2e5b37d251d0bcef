<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\ProcessUtils;
use Illuminate\Support\Str;
use Pogod\Answers\Limits;
use Pogod\Laravel\Horizon\Supervisor;

/**
 * Those processes of a supervisor that take the same queues. It becomes a [[worker]] of a node or of `pogod work`.
 *
 * @internal
 */
final class Pool
{
    // The limits of pogod.toml.
    public const MOST_PROCESSES = 1024;
    private const MOST_JOBS = 1_000_000;

    /**
     * @param list<string> $queues        the most urgent first
     * @param string       $nameInHorizon its connection and its queues, as "redis:high,default"
     */
    public function __construct(
        public readonly Supervisor $supervisor,
        public readonly string $name,
        public readonly array $queues,
        public readonly int $processes,
        public readonly string $nameInHorizon,
    ) {
    }

    /** @return list<self> with balancing, one for each queue. They lack the queues that pogod cannot have. */
    public static function allOf(Supervisor $supervisor): array
    {
        $isBalanced = in_array($supervisor->text('balance'), ['auto', 'simple'], true);
        $sets = $isBalanced ? array_chunk($supervisor->queues(), 1) : [$supervisor->queues()];
        $count = count($sets);
        $total = $supervisor->runs() ? max($supervisor->number('maxProcesses'), $count) : 0;

        $pools = [];
        foreach ($sets as $i => $queues) {
            $name = $count > 1 ? "$supervisor->name-$queues[0]" : $supervisor->name;
            $share = intdiv($total, $count) + ($i < $total % $count ? 1 : 0); // the first get the remainder
            $valid = array_filter(array_unique($queues), self::mayBeQueue(...));
            $nameInHorizon = $supervisor->text('connection') . ':' . implode(',', $queues);
            $pools[] = new self($supervisor, $name, array_values($valid), $share, $nameInHorizon);
        }

        return $pools;
    }

    /** Its processes, as far as a node allows them. */
    public function onNode(): int
    {
        return min($this->processes, self::MOST_PROCESSES);
    }

    /** @return array<string, mixed> the keys of its [[worker]] on a node */
    public function keys(): array
    {
        $supervisor = $this->supervisor;

        return $this->range($this->onNode()) + [
            'budget' => null,
            'max_jobs' => min($supervisor->number('maxJobs'), self::MOST_JOBS) ?: null,
            'env' => [
                'QUEUE_TRIES' => (string) $supervisor->number('maxTries'),
                'QUEUE_BACKOFF' => $supervisor->text('backoff') ?: null,
                'QUEUE_MEMORY' => $supervisor->changes('memory') ? (string) $supervisor->number('memory') : null,
                'QUEUE_SLEEP' => $supervisor->changes('sleep') ? (string) (float) $supervisor->text('sleep') : null,
                'QUEUE_FORCE' => $supervisor->text('force') ? '1' : null,
            ],
        ];
    }

    /** @return array{processes: int, max_processes: ?int} Horizon scales unless balance is "simple" */
    public function range(int $most): array
    {
        $supervisor = $this->supervisor;
        $least = $supervisor->text('balance') === 'simple' ? $most : max(1, $supervisor->number('minProcesses'));

        return ['processes' => min($least, $most), 'max_processes' => $most > $least ? $most : null];
    }

    /** @param list<string> $settings those that its [[worker]] cannot have; the comment names the ones in use */
    public function commentOnLost(array $settings): string
    {
        $lost = array_filter($settings, $this->supervisor->changes(...));

        return $lost === [] ? '' : '# Not taken over from Horizon: ' . implode(', ', $lost) . ".\n";
    }

    /** A line for a shell. */
    public function command(string $connection): string
    {
        $supervisor = $this->supervisor;
        $line = 'php artisan queue:work ' . self::quote($connection) . ' --queue='
            . self::quote(implode(',', $this->queues))
            . " --tries={$supervisor->number('maxTries')} --timeout={$supervisor->number('timeout')}";
        $settings = ['backoff', 'memory', 'sleep', 'rest', 'maxJobs', 'maxTime'];
        foreach (array_filter($settings, $supervisor->changes(...)) as $setting) {
            $line .= ' --' . Str::kebab($setting) . '=' . self::quote($supervisor->text($setting) ?: '0');
        }

        return $line . ($supervisor->text('force') ? ' --force' : '');
    }

    /** A node also refuses bytes that are not UTF-8, and the spaces and control characters beyond ASCII. */
    public static function mayBeQueue(string $name): bool
    {
        return preg_match(Limits::QUEUE_NAME, $name) && preg_match('/^[^\s\p{Cc}]+$/u', $name);
    }

    private static function quote(string $word): string
    {
        return preg_match('/^[\w,.:-]+$/D', $word) ? $word : ProcessUtils::escapeArgument($word);
    }
}
