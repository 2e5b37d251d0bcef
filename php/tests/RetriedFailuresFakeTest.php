<?php

declare(strict_types=1);

namespace Pogod\Tests;

use DomainException;
use LogicException;
use PHPUnit\Framework\Attributes\TestWith;
use PHPUnit\Framework\TestCase;
use Pogod\Child;
use Pogod\Steps;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\Fake;
use Pogod\Steps\StepFailed;

final class RetriedFailuresFakeTest extends TestCase
{
    #[TestWith([false, true])]
    #[TestWith([true, true])]
    #[TestWith([false, false])]
    #[TestWith([true, false])]
    public function testARetryRenewsAFailureOnlyIfItHasEndedTheJob(bool $isChild, bool $isWrapped): void
    {
        $tries = 0;
        $ship = static function () use (&$tries): never {
            $tries++;

            throw new DomainException('no van');
        };
        $handler = static function (Steps $steps) use ($ship, $isChild, $isWrapped): void {
            try {
                $isChild ? $steps->all('ship', [new Child('q', '')]) : $steps->tryStep('ship', $ship, tries: 1);
            } catch (StepFailed | ChildrenFailed $e) {
                $steps->step('alert', static fn (): bool => true);

                throw new LogicException('ended', previous: $isWrapped ? $e : null);
            }
        };

        $fake = (new Fake())->runChildrenWith($ship);
        foreach ([static fn (): Fake => $fake->run($handler), $fake->retry(...), $fake->retry(...)] as $attempt) {
            try {
                $attempt();
                $this->fail('the job has not failed');
            } catch (LogicException $e) {
                $this->assertSame('ended', $e->getMessage());
            }
        }

        $this->assertSame($isWrapped ? 3 : 1, $tries);
    }
}
