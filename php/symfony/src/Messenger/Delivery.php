<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Node\Lease;
use Pogod\Pushes\Succession;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Pogod\Transactions\Watch;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\LogicException;
use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;

/**
 * The job that an envelope was made from, and what Messenger has decided about it so far.
 *
 * @internal
 */
final class Delivery implements NonSendableStampInterface
{
    public bool $settled = false;

    /** The exception, once the message has failed. */
    public ?string $reason = null;

    /** Its count of retries when it failed. A retry has a higher one, unlike a copy that a listener sends. */
    public int $retries = 0;

    /** What Messenger has sent for a retry. */
    public ?Envelope $retry = null;

    /** @var array{string, string}|null the queue and id of its copy in a failure transport */
    public ?array $copy = null;

    /** A failure transport has the message, and will not say when it is mended. So no failed job may stay. */
    public bool $handedOver = false;

    /** False: it was a failed message, whose other job was retried first. Null: RetryGuard has not decided yet. */
    public ?bool $isFirst = null;

    /** Not null: it has used up its unfinished attempts, and is not handled again. */
    public ?string $givenUp = null;

    /** Seconds for this attempt, if the worker is a remote one and must keep that time itself. */
    public ?float $timeout = null;

    /** A handler has asked for a step, a sleep or a signal in this attempt. */
    public bool $usesSteps = false;

    /** Those that were begun since the worker received it. Null in an application without Doctrine. */
    public ?Watch $transactions = null;

    /** The envelope was sent again, as by a "skip" in messenger:failed:retry. */
    public bool $isSentAgain = false;

    /** @param string|null $id null for a job that was only listed */
    public function __construct(
        public readonly string $queue,
        public readonly string $job,
        public readonly Payload $payload,
        public readonly ?string $id = null,
    ) {
    }

    public static function of(Envelope $envelope): self
    {
        return $envelope->last(self::class) ?? throw new LogicException('The envelope did not come from pogod.');
    }

    /** Only for a job that was delivered. */
    public function lease(): Lease
    {
        return new Lease($this->queue, $this->id);
    }

    public function succession(Envelope $envelope): Succession
    {
        return new Succession($this->queue, $this->job, $envelope->last(UniqueKeyStamp::class)?->key);
    }
}
