<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;

/**
 * What an application without steps needs of JobMiddleware, for its messages with a handle or a parent.
 *
 * @internal
 */
final class ResumeMiddleware implements MiddlewareInterface
{
    public function __construct(private readonly FailedJobs $failedJobs)
    {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        return $this->failedJobs->resume($envelope) ?? $stack->next()->handle($envelope, $stack);
    }
}
