<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Collection;
use Illuminate\Support\Str;
use InvalidArgumentException;
use Pogod\Laravel\Horizon\Supervisor;
use Pogod\Laravel\Settings\Replaced;

/**
 * Plans a worker for each pool of processes that config/horizon.php describes.
 *
 * @internal
 */
final class Horizon
{
    private const ENVIRONMENT = 'production';
    private const COMMENT = '# The environment of Horizon: ';
    private const LONGEST_TIMEOUT = 365 * 24 * 3600;

    public static function isConfigured(): bool
    {
        return filled(config('horizon.environments'));
    }

    /** The environment that an earlier run has taken. */
    public static function environmentIn(string $toml): string
    {
        return preg_match('/^' . self::COMMENT . '(.+)$/m', $toml, $found) ? trim($found[1]) : self::ENVIRONMENT;
    }

    /** For a run that has not asked for Horizon. False: it has added no worker. */
    public static function offer(Plan $plan, string $environment): bool
    {
        if (!self::isConfigured()) {
            return false;
        }

        try {
            self::takeOver($plan, $environment);
        } catch (InvalidArgumentException $e) {
            $plan->urgent[] = "Horizon's queues have no workers. {$e->getMessage()} Then add --horizon --force.";

            return false;
        }

        return true;
    }

    /** Leaves the plan untouched if it throws. */
    public static function takeOver(Plan $plan, string $environment): void
    {
        $pools = [];
        foreach (Supervisor::allIn($environment) as $supervisor) {
            $pools = [...$pools, ...Pool::allOf($supervisor)];
            foreach (array_diff($supervisor->queues(), ...array_column($pools, 'queues')) as $queue) {
                $plan->urgent[] = "No worker takes the jobs of \"$queue\". Rename that queue: a name has 1 to 128 "
                    . 'bytes without space or /.';
            }
        }

        $running = collect($pools)->filter(fn (Pool $pool): bool => $pool->processes > 0 && $pool->queues !== []);
        $plan->notes[] = "The workers are those of Horizon's environment $environment. "
            . 'See `pogod help docs/from-horizon.md`.';
        self::mentionDifferences($plan, $running);
        HorizonWaits::takeOver($plan, $running->all());
        HorizonTrim::takeOver($plan);

        $comment = $environment === self::ENVIRONMENT ? null : self::COMMENT . Str::squish($environment) . "\n";
        if ($plan->isRemote) {
            if ($comment !== null) {
                WorkFile::append($plan, $comment);
            }
            $connection = Str::before($plan->env[Replaced::VARIABLE] ?? Replaced::names()[0] ?? 'pogod', ',');
            WorkFile::addPools($plan, self::byName($running->all()), $connection);

            return;
        }

        if ($comment !== null) {
            $plan->toml .= "\n$comment";
        }
        $named = self::byName($pools);
        $budgets = new Budgets($named, array_map(fn (Pool $pool): int => $pool->onNode(), $named));
        foreach ($budgets->tables() as $table) {
            $plan->append($table);
        }
        foreach ($named as $name => $pool) {
            $plan->addWorker((string) $name, $pool->queues, $budgets->join($name, $pool->keys()));
            $plan->toml .= $pool->commentOnLost(['maxTime', 'rest', 'nice']);
        }
        foreach ($running->groupBy('queues') as $queue => $takers) {
            self::addQueue($plan, (string) $queue, $takers->all());
        }
    }

    /** @param Collection<int, Pool> $pools */
    private static function mentionDifferences(Plan $plan, Collection $pools): void
    {
        foreach ($pools->groupBy('queues') as $queue => $takers) {
            if ($takers->unique(fn (Pool $pool): string => $pool->supervisor->text('connection'))->count() > 1) {
                $plan->checks[] = "Several connections had a queue $queue. In pogod it is one queue: rename one to "
                    . 'keep their jobs apart.';
            }
        }
    }

    /**
     * @param array<Pool> $pools
     * @return array<array-key, Pool> by the names of their workers, which are valid and unique
     */
    private static function byName(array $pools): array
    {
        $named = [];
        foreach ($pools as $pool) {
            $stem = mb_strcut(preg_replace('~[\s/\p{C}]|^$~u', '-', $pool->name), 0, 120); // a name has 128 bytes
            $name = $stem;
            for ($number = 2; isset($named[$name]); $number++) {
                $name = "$stem-$number";
            }
            $named[$name] = $pool;
        }

        return $named;
    }

    /** @param list<Pool> $takers the queue gets the longest of their time-outs */
    private static function addQueue(Plan $plan, string $queue, array $takers): void
    {
        $timeouts = array_map(fn (Pool $pool): int => $pool->supervisor->number('timeout') ?: PHP_INT_MAX, $takers);
        $plan->addQueue($queue, ['visibility_timeout' => min(max($timeouts), self::LONGEST_TIMEOUT) . 's']);

        // One process is not enough: a reload starts the new one while the old one finishes its job.
        if (count($takers) === 1 && $takers[0]->processes === 1 && !$takers[0]->supervisor->lends()) {
            $plan->toml .= "concurrency = 1 # as under one Horizon; remove it to use more processes or servers\n";
            $plan->checks[] = 'A queue that had one process has concurrency = 1. Remove that if servers ran more.';
        }
    }
}
