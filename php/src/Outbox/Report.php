<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use JsonSerializable;

/**
 * What the packages' command pogod:outbox says of one outbox. Times are seconds.
 *
 * @internal
 */
final class Report implements JsonSerializable
{
    private const MOST_LISTED = 100;

    private ?float $sweptAgo = null;

    /** Not null: why the node could not be asked. */
    private ?string $nodeError = null;

    /** @param list<Row> $refused */
    private function __construct(
        private readonly string $connection,
        private readonly string $name,
        private readonly Summary $summary,
        private readonly array $refused,
    ) {
    }

    public static function of(string $connection, Outbox $outbox): self
    {
        $table = $outbox->table;
        $name = $outbox->database->name();
        $report = new self($connection, $name, $table->summary(), $table->refused(self::MOST_LISTED));
        try {
            $report->sweptAgo = $outbox->sweeper->sweptAgo();
        } catch (NodeAway $away) {
            $report->nodeError = $away->why;
        }

        return $report;
    }

    /** @return array<string, mixed> */
    public function jsonSerialize(): array
    {
        $row = static fn (Row $row): array => ['id' => $row->key, 'age' => self::age($row), 'reason' => $row->refusal];

        return [
            'connection' => $this->connection,
            'outbox' => $this->name,
            'waiting' => $this->summary->waiting,
            'oldest' => $this->summary->oldest,
            'swept_ago' => $this->sweptAgo,
            'node_error' => $this->nodeError,
            'refused' => $this->summary->refused,
            'refused_rows' => array_map($row, $this->refused),
        ];
    }

    /** @return list<string> */
    public function lines(): array
    {
        $summary = $this->summary;
        $oldest = $summary->waiting > 0 ? ', the oldest for ' . self::span($summary->oldest) : '';
        $lines = [
            "Outbox $this->name",
            "  waiting  $summary->waiting$oldest",
            "  swept    {$this->swept()}",
            "  refused  $summary->refused",
        ];

        foreach ($this->refused as $row) {
            $lines[] = "    $row->key  " . self::span(self::age($row)) . " old  $row->refusal";
        }
        if ($summary->refused > self::MOST_LISTED) {
            $lines[] = '    and ' . ($summary->refused - self::MOST_LISTED) . ' more';
        }

        return array_map(self::plain(...), $lines);
    }

    /** Replaces what a terminal would obey. */
    public static function plain(string $text): string
    {
        return preg_replace('/\p{C}/u', '?', $text) ?? preg_replace('/[^ -~]/', '?', $text);
    }

    private function swept(): string
    {
        return match (true) {
            $this->nodeError !== null => "unknown: $this->nodeError",
            $this->sweptAgo === null => 'never: does a worker run?',
            default => self::span($this->sweptAgo) . ' ago',
        };
    }

    private static function age(Row $row): float
    {
        return max(0, Row::now() - $row->createdAt) / 1000;
    }

    private static function span(float $seconds): string
    {
        return match (true) {
            $seconds < 120 => (int) $seconds . ' s',
            $seconds < 7200 => (int) ($seconds / 60) . ' min',
            default => (int) ($seconds / 3600) . ' h',
        };
    }
}
