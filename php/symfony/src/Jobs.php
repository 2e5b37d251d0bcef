<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use LogicException;
use Pogod\Client;
use Pogod\Handle;
use Pogod\JobStatus;
use Pogod\Node\Handles;
use Pogod\Scopes\Scopes;
use Symfony\Component\Messenger\Exception\TransportException;

/** Tells what has become of a message that was dispatched with a HandleStamp. Any PHP can ask. */
final class Jobs
{
    /** @var array<string, JobStatus>|null */
    private ?array $faked = null;

    /** @param Client|null $client a unit test gives none, and calls fake() */
    public function __construct(private readonly ?Client $client = null)
    {
    }

    /**
     * Returns the state, the progress and the result of a message. A text that cannot be a handle is `unknown`.
     *
     * @param float $wait seconds to wait for the job's end, up to an hour
     *
     * @throws TransportException if no node can tell
     */
    public function job(Handle|string $handle, float $wait = 0.0): JobStatus
    {
        if ($this->faked !== null) {
            return $this->faked[(string) $handle] ?? $this->faked['*'] ?? new JobStatus();
        }

        $node = $this->client?->node() ?? throw new LogicException('Inject the service Jobs, or call fake() first.');
        Scopes::flush(); // a block of together() may still hold the message

        return (new Handles($node, TransportException::class))->status((string) $handle, $wait);
    }

    /**
     * For a test: from now on, job() answers at once, and asks no node.
     *
     * @param array<string, JobStatus> $statuses by handle. Any other handle has that of `*`, or is `unknown`.
     */
    public function fake(array $statuses = []): self
    {
        $this->faked = $statuses;

        return $this;
    }
}
