<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Attempts\Value;
use Pogod\Node\Gateway;
use Pogod\Steps\StepException;

/**
 * Tells a job's next attempt which steps had unsaved changes when its process died. It is in pogod's store, so it
 * takes no room among the steps.
 *
 * @internal
 */
final class UnsavedNote
{
    private const SECONDS = 30 * 86400;

    private readonly string $key;

    /** @var array<string, string>|null null while it is in doubt */
    private ?array $noted = [];

    public function __construct(private readonly Gateway $node, string $job, private readonly int $attempts)
    {
        $this->key = "pogod:unsaved:$job";
    }

    /** @return array<string, string> what each step has left */
    public function read(): array
    {
        if ($this->attempts === 1) { // no process has died yet
            return [];
        }

        $answer = Answer::patiently(fn (): Answer => $this->node->kvGet($this->key));
        $said = $answer->expect("read [$this->key]", StepException::class, harmless: Code::UNMET);

        return $this->noted = Value::decode($said['value'] ?? '[]');
    }

    /**
     * It does not throw, or the work of a step would run again.
     *
     * @param array<string, string> $left
     */
    public function write(array $left): void
    {
        if ($left === $this->noted) {
            return;
        }

        $answer = Answer::patiently(fn (): Answer => $left === []
            ? $this->node->kvDelete($this->key, null)
            : $this->node->kvSet($this->key, Value::encode($left), self::SECONDS));
        $isGone = $left === [] && $answer->code === Code::UNMET;
        $this->noted = $answer->isAccepted() || $isGone ? $left : null;
        if ($this->noted === null) {
            error_log("pogod: the note of a step's unsaved changes is not written: $answer->message");
        }
    }
}
