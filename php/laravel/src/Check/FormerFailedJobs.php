<?php

declare(strict_types=1);

namespace Pogod\Laravel\Check;

use Illuminate\Queue\Failed\CountableFailedJobProvider;
use Pogod\Check\Finding;
use Pogod\Laravel\Queue\FailedJobs;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Throwable;

/**
 * The failed jobs that the former connections have left in Laravel's own list. No move takes them to pogod.
 *
 * @internal
 */
final class FormerFailedJobs
{
    private const RETRY = '`php artisan queue:retry ID`';

    /** @param list<string> $former under the names that have their former settings; empty if none is known */
    public function __construct(private readonly array $former)
    {
    }

    /** @return list<Finding> only notes, because such jobs may stay for ever */
    public function findings(): array
    {
        $configured = array_map(strval(...), array_keys((array) config('queue.connections')));
        try {
            [$counts, $total] = self::count($configured);
        } catch (Throwable $e) {
            return $this->former === []
                ? [] // an application that has begun with pogod needs no table for them
                : [Finding::note("Laravel's own list of failed jobs cannot be read: {$e->getMessage()}")];
        }

        $findings = [];
        foreach (array_filter($configured, $this->isFormer(...)) as $name) {
            if (($counts[$name] ?? 0) > 0) {
                $findings[] = self::note($counts[$name], "\"$name\"", self::remedy($name));
            }
        }

        $homeless = $total - array_sum($counts);
        if ($homeless > 0) {
            $remedy = "Add each again, as ['driver' => 'pogod']. Then " . self::RETRY . ' sends a job to pogod.';
            $findings[] = self::note($homeless, 'connections that config/queue.php lacks', $remedy);
        }

        return $findings;
    }

    /**
     * A table may be too large to load, so all() is only for a provider that cannot count.
     *
     * @param list<string> $connections
     * @return array{array<array-key, int>, int} the jobs of each of these connections, and those of the whole list
     */
    private static function count(array $connections): array
    {
        $failer = app('queue.failer');
        $list = $failer instanceof FailedJobs ? $failer->others() : $failer;
        if (!$list instanceof CountableFailedJobProvider) {
            $names = collect($list->all())->pluck('connection');

            return [$names->countBy()->only($connections)->all(), $names->count()];
        }

        // The total comes first, so that a job that fails meanwhile does not seem to lack its connection.
        $total = $list->count();
        $counts = $total === 0 ? [] : array_combine($connections, array_map($list->count(...), $connections));

        return [$counts, $total];
    }

    /** Once no job waits in a connection, only its failed jobs may tell that it was in use. */
    private function isFormer(string $name): bool
    {
        return $this->former === []
            ? $name !== Replaced::pogod()
            : in_array(Replaced::former($name), $this->former, true);
    }

    /** A retry sends a job to the connection whose name it has stored. */
    private static function remedy(string $name): string
    {
        $move = 'php artisan pogod:move ' . Replaced::present($name) . ' pogod';

        return self::RETRY . match (true) {
            QueueConfig::isPogod($name) => ' sends one to pogod.',
            FormerConnections::isMovable($name) => " sends one to the former queue. Then run `$move`.",
            default => " sends one to the former queue, where `php artisan queue:work $name` runs it.",
        };
    }

    private static function note(int $count, string $connection, string $remedy): Finding
    {
        return Finding::note(
            "Failed jobs of $connection stay in Laravel's own list: $count.",
            'pogod does not show those from before the move. `php artisan queue:failed` lists them.',
            $remedy,
        );
    }
}
