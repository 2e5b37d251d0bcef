<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\SecretJourney;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;

#[Group(Workers::ANY)]
final class StepsEncryptionTest extends StepsTestCase
{
    #[TestWith([SecretJourney::class, true, ['second']])]
    #[TestWith([SecretJourney::class, false, ['first']])]
    #[TestWith([Journey::class, true, ['first', 'second']])]
    public function testBothFormsAreRead(string $class, bool $encryptsFirst, array $plain): void
    {
        $this->serve(workers: 0);
        $this->assertTrue(config('queue.connections.pogod.steps_encrypt'), 'the installer sets it');

        $job = new $class(static function (Journey $job): void {
            Ledger::add('seen', $job->step('a', fn () => ['secret' => 'first-42'])['secret']);
            $job->sleep('rest', 0);
            $job->step('b', fn () => 'second-42');
            $job->fail();
        });
        dispatch($job->whenFailed(static fn (Journey $job) => Ledger::add('seen', json_encode($job->finishedSteps()))));
        foreach ([$encryptsFirst, !$encryptsFirst] as $encrypts) {
            config(['queue.connections.pogod.steps_encrypt' => $encrypts]);
            $this->work();
        }

        $this->assertSame(['first-42', 'first-42', '{"a":{"secret":"first-42"},"b":"second-42"}'], Ledger::of('seen'));
        $stored = Node::gateway()->job('default', $this->jobs('failed')[0]['id'])->fields['steps'];
        preg_match_all('/(first|second)-42/', json_encode($stored), $found);
        $this->assertSame($plain, $found[1]);
    }
}
