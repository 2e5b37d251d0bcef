<?php

declare(strict_types=1);

namespace Pogod\Tests;

use DomainException;
use PHPUnit\Framework\Attributes\TestWith;
use PHPUnit\Framework\TestCase;
use Pogod\Child;
use Pogod\Steps;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\Fake;
use Pogod\Steps\StepException;
use Pogod\Steps\StepFailed;
use Throwable;
use ValueError;

final class PlainChildrenFakeTest extends TestCase
{
    public function testOnlyARetryRunsTheFailedChildrenAgain(): void
    {
        $children = ['a' => new Child('q', 'A'), 'b' => new Child('q', 'B')];
        $fake = (new Fake())->runChildrenWith(function (Child $child, string $key) use (&$ran): object {
            $ran .= $key;

            return $ran === 'ab' ? throw new DomainException('torn') : (object) ['of' => $child->payload];
        });
        $handler = function (Steps $steps) use ($children, &$got): void {
            $got = self::outcomeOf(fn (): array => $steps->all('all', $children));
        };

        $fake->run($handler)->run($handler);
        $this->assertSame(['a' => ['of' => 'A']], $got->results());
        $this->assertSame('DomainException: torn', $got->failures()['b']->error);

        $fake->retry();
        $this->assertSame(['a' => ['of' => 'A'], 'b' => ['of' => 'B']], $got);
        $this->assertSame(['abb', $children], [$ran, $fake->children('all')]);
    }

    public function testSkippedChildrenTimeOut(): void
    {
        $this->expectException(ChildrenFailed::class);
        $this->expectExceptionMessage('1 of 1 have not completed in time');

        (new Fake())->skip('all')->run(fn (Steps $steps): array => $steps->all('all', [new Child('q', '')], 60));
    }

    public function testTheLastBackOffRepeatsAndARetryBeginsAnew(): void
    {
        $work = fn (): never => throw new DomainException('no');
        $handler = fn (Steps $steps): mixed => $steps->tryStep('pay', $work, 4, [1, 2.5]);
        $fake = (new Fake())->run($handler);
        $this->assertSame([1.0, 2.5, 2.5], [$fake->seconds(), $fake->skip()->seconds(), $fake->skip()->seconds()]);
        $this->assertInstanceOf(DomainException::class, self::outcomeOf($fake->skip(...))->getPrevious());

        $again = self::outcomeOf(fn (): Fake => $fake->run($handler));
        $this->assertInstanceOf(StepFailed::class, $again);
        $this->assertSame(['DomainException: no', []], [$again->error, $fake->results()]);
        $this->assertEquals(new DomainException('no'), $again->getPrevious());
        $this->assertSame(1.0, $fake->retry()->seconds());
    }

    public function testWhatIsNotTriedAgain(): void
    {
        (new Fake())->run(function (Steps $steps): void {
            $try = fn (mixed ...$arguments): mixed => self::outcomeOf(fn (): mixed => $steps->tryStep(...$arguments));
            $e = new DomainException();

            $this->assertSame($e, $try('a', fn (): never => throw $e, when: fn (): bool => false));
            $this->assertFalse($steps->forbidsRetry($e));
            $this->assertInstanceOf(StepException::class, $try('b', fn (): float => NAN));
        });
    }

    public function testARetryRenewsNoFailureThatTheJobHasActedOn(): void
    {
        $ran = [];
        $fail = function (string $what) use (&$ran): never {
            throw new DomainException($ran[] = $what);
        };
        $fake = (new Fake())->runChildrenWith(fn (): never => $fail('child'));
        $handle = function (Steps $steps) use ($fail): void {
            self::outcomeOf(fn (): mixed => $steps->all('prints', [new Child('q', '')]));
            self::outcomeOf(fn (): mixed => $steps->tryStep('card', fn (): never => $fail('card'), tries: 1));
            $steps->step('invoice', fn (): int => 1);
            $steps->tryStep('ship', fn (): never => $fail('ship'), tries: 1);
        };

        array_map(self::outcomeOf(...), [fn (): Fake => $fake->run($handle), $fake->retry(...), $fake->retry(...)]);

        $this->assertSame(['child', 'card', 'ship', 'ship', 'ship'], $ran);
    }

    #[TestWith([0, 0])]
    #[TestWith([101, 0])]
    #[TestWith([3, -1])]
    #[TestWith([3, NAN])]
    #[TestWith([3, [1, 'soon']])]
    public function testWrongTriesAreRefused(int $tries, mixed $backoff): void
    {
        $this->expectException(ValueError::class);

        (new Fake())->run(fn (Steps $steps): mixed => $steps->tryStep('a', $this->fail(...), $tries, $backoff));
    }

    private static function outcomeOf(callable $call): mixed
    {
        try {
            return $call();
        } catch (Throwable $e) {
            return $e;
        }
    }
}
