<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Attempts\Attempt;
use Pogod\Pushes\Succession;
use Pogod\Symfony\Reports\HandlerResults;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Pogod\Transactions\Watch;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\LogicException;
use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;

/**
 * The job that an envelope was made from. A listener that knows more about it adds a changed copy.
 *
 * @internal
 */
final class JobStamp implements NonSendableStampInterface
{
    /**
     * @param Attempt     $attempt      it has no lease if the job was only listed
     * @param float|null  $timeout      see Delivery
     * @param string|null $givenUp      not null: it has used up its unfinished attempts, and is not handled again
     * @param Watch|null  $transactions those that were begun since the worker received it, if there is Doctrine
     * @param string|null $reason       the exception, once the message has failed
     * @param int         $retries      its count when it failed. A retry has a higher one, unlike a listener's copy.
     * @param bool        $isHandedOver a failure transport gets it that will not say when it is mended
     * @param bool        $isChild      see Delivery
     */
    public function __construct(
        public readonly string $queue,
        public readonly string $job,
        public readonly Payload $payload,
        public readonly Attempt $attempt,
        public readonly ?float $timeout = null,
        public readonly ?string $givenUp = null,
        public readonly ?Watch $transactions = null,
        public readonly ?string $reason = null,
        public readonly int $retries = 0,
        public readonly bool $isHandedOver = false,
        public readonly HandlerResults $results = new HandlerResults(),
        public readonly bool $isChild = false,
        public readonly int $attempts = 1,
    ) {
    }

    public static function of(Envelope $envelope): self
    {
        return $envelope->last(self::class) ?? throw new LogicException('The envelope did not come from pogod.');
    }

    /** Takes named arguments of the constructor. */
    public function with(mixed ...$changes): self
    {
        // @mago-expect analysis:too-few-arguments the array has the arguments
        return new self(...$changes + get_object_vars($this));
    }

    /** Whether a worker has the job, and is yet to settle it. */
    public function isRunning(): bool
    {
        return $this->attempt->lease !== null && !$this->attempt->hasEnded();
    }

    public function succession(Envelope $envelope): Succession
    {
        return new Succession($this->queue, $this->job, $envelope->last(UniqueKeyStamp::class)?->key);
    }
}
