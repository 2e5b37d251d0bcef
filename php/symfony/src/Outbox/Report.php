<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use JsonSerializable;
use Pogod\Outbox\NodeAway;
use Pogod\Outbox\Row;
use Pogod\Outbox\Summary;

/**
 * What pogod:outbox says of one outbox. Times are seconds.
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
        private readonly Store $store,
        private readonly Summary $summary,
        private readonly array $refused,
    ) {
    }

    public static function of(Store $store): self
    {
        $table = $store->outbox->table;
        $report = new self($store, $table->summary(), $table->refused(self::MOST_LISTED));
        try {
            $report->sweptAgo = $store->outbox->sweeper->sweptAgo();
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
            'connection' => $this->store->name,
            'outbox' => $this->store->database->name(),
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
            "Outbox {$this->store->database->name()}",
            "  Waiting  $summary->waiting$oldest",
            "  Swept    {$this->swept()}",
            "  Refused  $summary->refused",
        ];

        foreach ($this->refused as $row) {
            $lines[] = "    $row->key  " . self::span(self::age($row)) . " old  $row->refusal";
        }
        if ($summary->refused > self::MOST_LISTED) {
            $lines[] = '    and ' . ($summary->refused - self::MOST_LISTED) . ' more';
        }

        return $lines;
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
