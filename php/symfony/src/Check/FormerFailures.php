<?php

declare(strict_types=1);

namespace Pogod\Symfony\Check;

use Pogod\Check\Backlog;
use Pogod\Check\Finding;
use Throwable;

/**
 * The failed messages that are left in another system. The move of a transport does not take them along.
 *
 * @internal
 */
final class FormerFailures
{
    /** What Symfony's recipe calls the failure transport, and its queue in Doctrine's table. */
    private const USUAL_NAME = 'failed';

    /** @param list<string> $former transports */
    public function __construct(private readonly Transports $transports, private readonly array $former)
    {
    }

    /** @return list<Finding> only notes, because such messages may stay for ever */
    public function findings(): array
    {
        $findings = [];
        foreach ($this->former === [] ? [] : $this->transports->others() as $name) {
            try {
                $findings += $this->ofTransport($name) + $this->withoutTransport($name);
            } catch (Throwable) {
                continue; // Backlog reports a former transport that cannot be read
            }
        }

        return array_values($findings);
    }

    /** @return array<string, Finding> by place */
    private function ofTransport(string $name): array
    {
        $count = $this->holdsFailures($name) ? $this->transports->count($name) : 0;
        if ($count === 0) {
            return [];
        }

        $text = "Failed messages stay in \"$name\": $count. pogod does not show those from before the move.";
        $remedy = $this->remedy($name, isMovable: $this->transports->databaseOf($name) !== null);

        return [$this->transports->placeOf($name) => Finding::note($text, ...$remedy)];
    }

    /**
     * A failure transport that has got a DSN of pogod leaves its rows in the table of the other transports.
     *
     * @return array<string, Finding> by place
     */
    private function withoutTransport(string $name): array
    {
        $table = in_array($name, $this->former, true) ? $this->transports->tableOf($name) : null;
        $count = $table === null ? 0 : Backlog::count($table, self::USUAL_NAME);
        if ($table === null || $count === 0) {
            return [];
        }

        $place = "{$table->place()} " . self::USUAL_NAME;
        if (in_array($place, array_map($this->transports->placeOf(...), $this->transports->others()), true)) {
            return [];
        }

        $old = self::USUAL_NAME . Transports::OLD;

        return [$place => Finding::note(
            "Failed messages stay in the table of \"$name\", where no transport reads them: $count.",
            "Add the transport \"$old\", with the DSN of \"$name\" and queue_name=" . self::USUAL_NAME . '.',
            ...$this->remedy($old, isMovable: true),
        )];
    }

    private function holdsFailures(string $name): bool
    {
        $names = [self::USUAL_NAME, ...$this->transports->forFailures];

        return in_array(Transports::withoutOld($name), $names, true)
            || $this->transports->tableOf($name)?->queueName === self::USUAL_NAME;
    }

    /** @return list<string> */
    private function remedy(string $name, bool $isMovable): array
    {
        $retry = static fn (string $one): string => "`php bin/console messenger:failed:retry --transport=$one`";
        if (in_array($name, $this->transports->forFailures, true)) {
            return ["{$retry($name)} retries them."];
        }

        $ours = array_intersect($this->transports->forFailures, array_keys($this->transports->queues()));
        $heir = in_array(Transports::withoutOld($name), $ours, true) ? Transports::withoutOld($name) : current($ours);
        if ($heir === false || !$isMovable) {
            return ["`php bin/console messenger:consume $name` retries all of them."];
        }

        return ["Run `php bin/console pogod:move $name $heir`.", "Then {$retry($heir)} retries them."];
    }
}
