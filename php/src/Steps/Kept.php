<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Closure;
use Pogod\Answers\Answer;
use Pogod\Answers\Wording;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Value;
use Pogod\Node\Gateway;

/**
 * The steps, sleeps and waits that a job has finished. The node is asked once, at the first question.
 *
 * @internal
 */
final class Kept
{
    /** @var array<string, array<string, array<string, mixed>>> as the node lists them, by kind and name */
    private array $ended = [];

    /** @var array<string, true> the kinds and names of all that the job keeps, ended or not */
    private array $begun = [];

    private int $most = 0;
    private ?string $job = null;

    /** @param (Closure(): Answer)|null $list null once it was asked */
    public function __construct(private ?Closure $list)
    {
    }

    /** For a job that fails, and may have lost its lease already. */
    public static function ofFailed(Attempt $attempt, Gateway $node, string $queue, string $job): self
    {
        return new self(static function () use ($attempt, $node, $queue, $job): Answer {
            // @mago-expect analysis:possible-method-access-on-null a running job has a lease
            $answer = $attempt->hasEnded() ? null : $attempt->lease->steps();

            return $answer && !$answer->says('not_held') ? $answer : $node->job($queue, $job);
        });
    }

    /** @param array<string, mixed> $results of a job that has run without a node */
    public static function ofResults(array $results): self
    {
        $kept = new self(null);
        foreach ($results as $name => $result) {
            $kept->add((string) $name, Value::encode($result));
        }

        return $kept;
    }

    /**
     * @param string $what the step, for a message
     *
     * @return array<string, mixed> the answer's fields
     *
     * @throws Suspended|StepException
     */
    public static function expect(string $what, Answer $answer): array
    {
        if ($answer->isAccepted()) {
            return $answer->fields;
        }

        $message = Wording::namesStep($answer->message) ? $answer->message : "$what: $answer->message";

        throw $answer->says('not_held')
            ? new Suspended($message, isLost: true)
            : new StepException($message, $answer->code);
    }

    public function has(string $kind, string $name): bool
    {
        $this->read("$kind \"$name\"");

        return isset($this->ended[$kind][$name]);
    }

    /** Ask has() first. */
    public function result(string $kind, string $name): ?string
    {
        return $this->ended[$kind][$name]['result'];
    }

    /** @return array<string, mixed> see Journal */
    public function results(): array
    {
        $this->read('the finished steps');

        return array_map(static fn (array $step): mixed => Value::decode($step['result']), $this->ended['step'] ?? []);
    }

    /** @return list<string> those of that kind that have ended */
    public function namesOf(string $kind): array
    {
        $this->read('the finished steps');

        return array_map(strval(...), array_keys($this->ended[$kind] ?? []));
    }

    /** @return list<string> those of that kind, ended or not */
    public function begunNamesOf(string $kind): array
    {
        $this->read('the steps');
        $all = array_filter(array_keys($this->begun), static fn (string $one): bool => str_starts_with($one, "$kind "));

        return array_map(static fn (string $one): string => substr($one, strlen("$kind ")), array_values($all));
    }

    /** Asked for a failed job that was retried since, the node lists the steps of the new job. */
    public function isOfRetry(string $failedJob): bool
    {
        $this->read('the steps');

        return $this->job !== null && $this->job !== $failedJob;
    }

    /** @return list<int> the places of a step's jobs that were dropped */
    public function duplicatesOf(string $name): array
    {
        return $this->has('step', $name) ? $this->ended['step'][$name]['duplicates'] ?? [] : [];
    }

    /** Whether the job may keep one more step. Ask has() first. */
    public function hasRoom(): bool
    {
        return count($this->begun) < $this->most;
    }

    public function add(string $name, string $result): void
    {
        $this->ended['step'][$name] = ['result' => $result];
        $this->takeRoomFor('step', $name);
    }

    public function takeRoomFor(string $kind, string $name): void
    {
        $this->begun["$kind $name"] = true;
    }

    private function read(string $what): void
    {
        if ($this->list === null) {
            return;
        }

        $listed = self::expect($what, Answer::patiently($this->list)) + ['steps' => [], 'max_steps' => 0];
        $this->list = null;
        foreach ($listed['steps'] as $step) {
            $this->takeRoomFor($step['kind'], $step['name']);
            if ($step['ended_at'] !== null) {
                $this->ended[$step['kind']][$step['name']] = $step;
            }
        }
        $this->most = $listed['max_steps'];
        $this->job = $listed['id'] ?? null;
    }
}
