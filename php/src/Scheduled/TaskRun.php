<?php

declare(strict_types=1);

namespace Pogod\Scheduled;

use JsonSerializable;
use Throwable;

/**
 * One run of a scheduled task. Its fields are those of the node's document.
 *
 * @internal
 */
final class TaskRun implements JsonSerializable
{
    /** The node keeps the beginning of an error, and the end of the output. */
    public const ERROR_BYTES = 2048;
    public const OUTPUT_BYTES = 4096;

    /** @param array<string, bool|int|string|list<string>> $fields as from jsonSerialize() */
    public function __construct(private readonly array $fields)
    {
    }

    /** Returns the error of a run that has thrown. Its first line is what lists show. */
    public static function errorOf(Throwable $e): string
    {
        return $e::class . ": {$e->getMessage()}\n{$e->getFile()}:{$e->getLine()}\n{$e->getTraceAsString()}";
    }

    /** In unix milliseconds. */
    public static function now(): int
    {
        return (int) (microtime(true) * 1000);
    }

    public function id(): string
    {
        // @mago-expect analysis:array-to-string-conversion(2) only the aliases are a list
        return "{$this->fields['key']} {$this->fields['started_at']}";
    }

    public function hasEnded(): bool
    {
        return isset($this->fields['ended_at']);
    }

    /** @param string $error '' if it has succeeded */
    public function ended(string $error, string $output): self
    {
        return $this->endedAs($error === '' ? 'ok' : 'failed', $error, $output);
    }

    public function cutOff(string $why, string $output): self
    {
        return $this->endedAs('cut_off', $why, $output);
    }

    /** Ends a run whose result nobody will learn. */
    public function lostFromSight(string $note): self
    {
        return $this->endedAs('unknown', '', $note);
    }

    /** @return array<string, bool|int|string|list<string>> */
    public function jsonSerialize(): array
    {
        return $this->fields;
    }

    private function endedAs(string $outcome, string $error, string $output): self
    {
        return new self([
            'outcome' => $outcome,
            'ended_at' => self::now(),
            'error' => substr($error, 0, self::ERROR_BYTES),
            'output' => substr($output, -self::OUTPUT_BYTES),
        ] + $this->fields);
    }
}
