<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Reports;
use Pogod\Tests\Children\Family;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\TransportNamesStamp;

/** Its constructor does not take Steps, which alone would keep the failed job of a child. */
final class FamilyHandlers
{
    public function __construct(private Shop $shop, private Reports $reports)
    {
    }

    #[AsMessageHandler]
    public function ofTable(Relative $job): void
    {
        require_once __DIR__ . '/../Family.php';

        $child = fn (mixed ...$given): Relative => new Relative(...$given);
        $this->reports->result(Family::handle($job->name, $this->shop->steps, $child));
    }

    #[AsMessageHandler(priority: 1)]
    public function before(Code $code): void
    {
        $this->run($code->before);
    }

    #[AsMessageHandler]
    public function main(Code $code): mixed
    {
        return $this->run($code->main);
    }

    private function run(string $code): mixed
    {
        $shop = $this->shop;
        $steps = $shop->steps;
        $result = $this->reports->result(...);
        $act = Ledger::act(...);
        $got = fn (mixed $value): int => Ledger::note('got ' . json_encode($value));
        $with = fn (object $message, object ...$stamps): Envelope => new Envelope($message, $stamps);
        $to = fn (object $message, string ...$names): Envelope => $with($message, new TransportNamesStamp($names));

        return eval('namespace App; use Symfony\Component\Messenger\{Exception, Message, Stamp}; ' . $code);
    }
}
