<?php

declare(strict_types=1);

namespace Pogod;

use JsonSerializable;

/** What has become of a job. */
final class JobStatus implements JsonSerializable
{
    /**
     * @param string        $state    `unknown`, `ready`, `delayed`, `reserved`, `completed`, `failed` or `stopped`
     * @param mixed         $result   of a completed job, as json_decode() gives it back: objects become arrays
     * @param string|null   $error    the reason of a failed job. It may have paths and a stack trace.
     * @param string|null   $id       as `pogod queue show` takes it. A retry by hand changes it.
     * @param Progress|null $children how many of those of its latest all() have completed; null if it has none
     */
    public function __construct(
        public readonly string $state = 'unknown',
        public readonly ?Progress $progress = null,
        public readonly mixed $result = null,
        public readonly ?string $error = null,
        public readonly int $attempts = 0,
        public readonly ?string $queue = null,
        public readonly ?string $id = null,
        public readonly ?Progress $children = null,
    ) {
    }

    /** False if the job is not pushed yet, was deleted, or is no longer kept. */
    public function isKnown(): bool
    {
        return $this->state !== 'unknown';
    }

    /** Whether a worker has the job. */
    public function isRunning(): bool
    {
        return $this->state === 'reserved';
    }

    /** Whether the job is done. */
    public function isCompleted(): bool
    {
        return $this->state === 'completed';
    }

    /** Whether the job has no try left. */
    public function hasFailed(): bool
    {
        return $this->state === 'failed';
    }

    /** Whether it is completed, has failed, was deleted while it ran, or was skipped. */
    public function hasEnded(): bool
    {
        return $this->isCompleted() || $this->hasFailed() || $this->state === 'stopped';
    }

    /**
     * What a page may send to a browser. The error is left out, and only a parent has `children`.
     *
     * @return array{state: string, ended: bool, progress: Progress|null, result: mixed, children?: Progress}
     */
    public function jsonSerialize(): array
    {
        return [
            'state' => $this->state,
            'ended' => $this->hasEnded(),
            'progress' => $this->progress,
            'result' => $this->result,
        ] + ($this->children ? ['children' => $this->children] : []);
    }
}
