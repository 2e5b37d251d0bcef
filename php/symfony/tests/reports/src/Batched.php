<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Reports;
use Psr\Log\LoggerInterface;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Handler\Acknowledger;
use Symfony\Component\Messenger\Handler\BatchHandlerInterface;
use Symfony\Component\Messenger\Handler\BatchHandlerTrait;

/** Reports as soon as it gets an ArrayObject, as a batch does that is full. */
#[AsMessageHandler]
final class Batched implements BatchHandlerInterface
{
    use BatchHandlerTrait;

    public function __construct(private Reports $reports, private LoggerInterface $log)
    {
    }

    public function __invoke(\ArrayObject $message, ?Acknowledger $ack = null): mixed
    {
        return $this->handle($message, $ack);
    }

    private function shouldFlush(): bool
    {
        return true;
    }

    private function process(array $jobs): void
    {
        $this->reports->result('of a batch');
        $this->log->info('of a batch');
        $jobs[0][1]->ack();
    }
}
