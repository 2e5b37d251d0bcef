<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Pogod\Attempts\Value;
use Pogod\Node\CheckedStore;
use Pogod\Node\Gateway;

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

    /** @var array<string, string> */
    private array $noted = [];

    public function __construct(private readonly Gateway $node, string $job)
    {
        $this->key = "pogod:unsaved:$job";
    }

    /** @return array<string, string> what each step has left */
    public function read(): array
    {
        return $this->noted = Value::decode((new CheckedStore($this->node))->get($this->key) ?? '[]');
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

        $answer = $left === []
            ? $this->node->kvDelete($this->key, null)
            : $this->node->kvSet($this->key, Value::encode($left), self::SECONDS);
        if ($answer->isAccepted()) {
            $this->noted = $left;
        } else {
            error_log("pogod: the note of a step's unsaved changes is not written: $answer->message");
        }
    }
}
