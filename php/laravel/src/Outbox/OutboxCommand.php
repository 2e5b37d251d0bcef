<?php

declare(strict_types=1);

namespace Pogod\Laravel\Outbox;

use Carbon\CarbonInterval;
use Illuminate\Console\Command;
use InvalidArgumentException;
use PDOException;
use Pogod\Outbox\NodeAway;
use Pogod\Outbox\Row;
use Symfony\Component\Console\Output\OutputInterface;

/** @internal */
final class OutboxCommand extends Command
{
    private const MOST_LISTED = 100;

    private const SIGNATURE = 'pogod:outbox
        {--database= : The connection, if several have an outbox}
        {--sweep : Try to push all rows now}
        {--delete=* : Delete the row with this id, so that its job never runs}
        {--json : Print JSON}';

    public function __construct()
    {
        $this->signature = self::SIGNATURE;
        $this->description = "Show the jobs that wait in pogod's outbox";
        parent::__construct();
    }

    public function handle(Outboxes $outboxes): int
    {
        try {
            $chosen = $this->choose($outboxes);
            $this->delete($chosen, $this->option('delete'));
        } catch (InvalidArgumentException | PDOException $e) {
            $this->complain($e->getMessage());

            return self::FAILURE;
        }

        $reports = array_values(array_filter(array_map($this->visit(...), $chosen)));
        if ($this->option('json')) {
            $flags = JSON_PRETTY_PRINT | JSON_UNESCAPED_SLASHES | JSON_INVALID_UTF8_SUBSTITUTE;
            $this->output->writeln(json_encode(['outboxes' => $reports], $flags), OutputInterface::OUTPUT_RAW);
        } else {
            array_map($this->show(...), $reports);
        }

        $isUnswept = $this->option('sweep') && array_filter(array_column($reports, 'node_error')) !== [];

        return $isUnswept || count($reports) < count($chosen) ? self::FAILURE : self::SUCCESS;
    }

    /** @return array<string, Covered> */
    private function choose(Outboxes $outboxes): array
    {
        $all = $outboxes->all() ?: throw new InvalidArgumentException(
            'This application has no outbox. To add one, run `php artisan pogod:install --outbox`.',
        );
        $name = $this->option('database');
        if ($name === null) {
            return $outboxes->chosen();
        }

        return isset($all[$name]) ? [$name => $all[$name]] : throw new InvalidArgumentException(
            "The connection [$name] has no outbox. These have one: " . implode(', ', array_keys($all)) . '.',
        );
    }

    /**
     * @param array<string, Covered> $chosen
     * @param list<string>           $ids
     */
    private function delete(array $chosen, array $ids): void
    {
        $ids = array_map(strval(...), $ids);
        $found = array_map(static fn (Covered $one): array => $one->outbox->table->existing($ids), $chosen);
        $missing = array_diff($ids, ...array_values($found));
        if ($missing !== []) {
            throw new InvalidArgumentException('No row has the id ' . reset($missing) . '. Nothing was deleted.');
        }

        foreach ($found as $name => $keys) {
            $chosen[$name]->outbox->table->delete($keys);
        }
    }

    /** @return array<string, mixed>|null null if the table cannot be read */
    private function visit(Covered $covered): ?array
    {
        $table = $covered->outbox->table;
        try {
            $sweeps = $this->sweeps($covered);
            $summary = $table->summary();
            $refused = $table->refused(self::MOST_LISTED);
        } catch (PDOException $e) {
            $this->complain("The outbox of [{$covered->database->connectionName}] cannot be read: {$e->getMessage()}");

            return null;
        }

        return [
            'connection' => $covered->database->connectionName,
            'outbox' => $covered->database->name(),
            'waiting' => $summary->waiting,
            'oldest' => $summary->oldest,
            ...$sweeps,
            'refused' => $summary->refused,
            'refused_rows' => array_map(static fn (Row $row): array => [
                'id' => $row->key,
                'age' => max(0, Row::now() - $row->createdAt) / 1000,
                'reason' => $row->refusal,
            ], $refused),
        ];
    }

    /** @return array{swept_ago: ?float, node_error: ?string} */
    private function sweeps(Covered $covered): array
    {
        try {
            if ($this->option('sweep')) {
                $covered->outbox->sweeper->sweepAll();
            }

            return ['swept_ago' => $covered->outbox->sweeper->sweptAgo(), 'node_error' => null];
        } catch (NodeAway $e) {
            return ['swept_ago' => null, 'node_error' => $e->why];
        }
    }

    /** @param array<string, mixed> $report */
    private function show(array $report): void
    {
        $oldest = $report['waiting'] > 0 ? ', the oldest for ' . self::span($report['oldest']) : '';
        $swept = match (true) {
            $report['node_error'] !== null => "unknown: {$report['node_error']}",
            $report['swept_ago'] === null => 'never',
            default => self::span($report['swept_ago']) . ' ago',
        };

        $lines = [
            "Outbox {$report['outbox']}",
            "  waiting  {$report['waiting']}$oldest",
            "  swept    $swept",
            "  refused  {$report['refused']}",
        ];
        foreach ($report['refused_rows'] as $row) {
            $lines[] = "    {$row['id']}  " . self::span($row['age']) . "  {$row['reason']}";
        }
        if ($report['refused'] > count($report['refused_rows'])) {
            $lines[] = '    and ' . ($report['refused'] - count($report['refused_rows'])) . ' more';
        }

        $this->output->writeln(array_map(self::text(...), $lines), OutputInterface::OUTPUT_RAW);
    }

    private function complain(string $message): void
    {
        $this->output->getErrorStyle()->writeln(self::text($message), OutputInterface::OUTPUT_RAW);
    }

    private static function span(float $seconds): string
    {
        return $seconds < 60
            ? (int) $seconds . 's'
            : CarbonInterval::seconds((int) $seconds)->cascade()->locale('en')->forHumans(short: true, parts: 2);
    }

    /** A terminal would obey control characters. */
    private static function text(string $line): string
    {
        return preg_replace('/\p{C}/u', '?', mb_scrub($line, 'UTF-8'));
    }
}
