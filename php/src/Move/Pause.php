<?php

declare(strict_types=1);

namespace Pogod\Move;

use Pogod\Node\Code;
use Pogod\Node\Gateway;
use RuntimeException;

/**
 * The pause of a queue whose jobs go out. A mark in pogod's store tells the next mover where they were going, and what
 * an operator had set before.
 *
 * @internal
 */
final class Pause
{
    private readonly string $key;

    public function __construct(private readonly Gateway $node, private readonly string $queue)
    {
        $this->key = "pogod:move:paused:$queue";
    }

    /** @param string $place where the jobs go */
    public function begin(string $place): void
    {
        $mark = ['place' => $place, 'before' => $this->now()];
        $this->change('kv_set', $this->key, json_encode($mark, JSON_THROW_ON_ERROR));
        $this->change('queue_pause', $this->queue);
    }

    /** A pause for a time does not count, because it may end at any moment. */
    public function holds(): bool
    {
        return $this->now() === true;
    }

    /** Where the jobs were going. Null: no mover has paused the queue. */
    public function place(): ?string
    {
        return $this->mark()['place'] ?? null;
    }

    /** Leaves the queue as the mover has found it. */
    public function end(): void
    {
        $before = $this->mark()['before'] ?? null;
        if ($before === null) {
            return;
        }

        $seconds = is_int($before) ? $before - time() : 0;
        if ($seconds > 0) {
            $this->change('queue_pause', $this->queue, (float) $seconds);
        } elseif ($before !== true) {
            $this->change('queue_resume', $this->queue);
        }
        $this->change('kv_delete', $this->key);
    }

    /** Whether the queue is paused, or until when. */
    private function now(): bool|int
    {
        [$figures] = $this->node->figures($this->queue, RuntimeException::class);
        ['paused' => $isPaused, 'paused_until' => $until] = $figures;

        return $isPaused && $until !== null ? strtotime($until) : $isPaused;
    }

    /** @return array{place: string, before: bool|int}|null */
    private function mark(): ?array
    {
        $answer = $this->node->ask('kv_get', $this->key);
        $fields = $answer->expect('read its store', RuntimeException::class, Code::UNMET);

        return json_decode($fields['value'] ?? 'null', true);
    }

    private function change(string $call, string|float ...$arguments): void
    {
        $this->node->ask($call, ...$arguments)->expect("pause or resume $this->queue", RuntimeException::class);
    }
}
