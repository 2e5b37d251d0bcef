<?php

declare(strict_types=1);

namespace Pogod;

use ArrayObject;
use ValueError;

/** One delivery of a job, as a worker's handler gets it. */
final readonly class Job
{
    private const UNAVAILABLE = 2;
    private const NOT_YET = 7;

    /** @var ArrayObject<string, true> what changes, although the job does not */
    private ArrayObject $marks;

    /**
     * @param string $id       the delivery, which pogo_queue_ack, _release and _fail settle
     * @param string $queue    the queue that it came from
     * @param string $payload  what was pushed
     * @param int    $attempts handlers started for this job, this one included
     * @param string $job      the job, as pogo_queue_push named it; the same in each attempt
     * @param string $group    its option `group`; '' for none
     */
    public function __construct(
        public string $id,
        public string $queue,
        public string $payload,
        public int $attempts,
        public string $job,
        public string $group = '',
    ) {
        $this->marks = new ArrayObject();
    }

    /**
     * Reads the message that frankenphp_handle_request gives to its callable.
     *
     * @throws \JsonException when it is not JSON
     */
    public static function fromMessage(string $message): self
    {
        $m = json_decode($message, true, 16, JSON_THROW_ON_ERROR);

        return new self($m['id'], $m['queue'], $m['payload'], $m['attempts'], $m['job'], $m['group'] ?? '');
    }

    /**
     * Puts the job back without spending an attempt, as `pogo_queue_postpone` does. Worker::run does not ack it then,
     * whatever the answer is.
     *
     * If a node or pogo.so is too old for that, the job is released instead. That spends an attempt and holds nothing.
     *
     * @param ''|'group'|'queue' $hold what waits with the job
     *
     * @return int a code of `pogo_queue_release`
     *
     * @throws ValueError for seconds out of bounds, or another hold
     */
    public function postpone(float $seconds = 0.0, string $hold = ''): int
    {
        $this->marks['postponed'] = true;

        // Without the @, an older node causes a warning.
        $code = function_exists('pogo_queue_postpone')
            ? @\pogo_queue_postpone($this->queue, $this->id, $seconds, $hold)
            : self::NOT_YET;

        return $code === self::NOT_YET || $code === self::UNAVAILABLE
            ? \pogo_queue_release($this->queue, $this->id, (int) ceil($seconds))
            : $code;
    }

    /** Whether postpone() was called. */
    public function isPostponed(): bool
    {
        return isset($this->marks['postponed']);
    }
}
