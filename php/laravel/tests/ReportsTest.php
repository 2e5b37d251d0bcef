<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Export;
use App\ExportListener;
use App\ExportNotice;
use App\Ledger;
use App\Step;
use Illuminate\Notifications\AnonymousNotifiable;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Crypt;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Log;
use Illuminate\Support\Facades\Queue;
use JsonSerializable;
use Monolog\Formatter\LineFormatter;
use Monolog\Handler\FingersCrossedHandler;
use Monolog\Handler\StreamHandler;
use Monolog\LogRecord;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Handle;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Progress;
use RuntimeException;

/** Progress, results, handles and logs of Laravel's jobs. */
#[Group(Workers::ANY)]
final class ReportsTest extends StepsTestCase
{
    public function testPageFollowsAJobAcrossRetries(): void
    {
        $this->serve(1);
        $handle = Pogod::dispatch(new Export(static function (Export $job): void {
            $rows = $job->step('load', fn (): int => Ledger::of('mended') ? 7 : throw new RuntimeException('no file'));
            $job->sleep('nap', 0.01);
            $job->progress(1, $rows, 'Writing');
            (new Step('inner', 'wait'))->handle();
            $job->result(['rows' => $rows]);
        }, tries: 2, labels: range(1, 20)));

        $this->assertStringContainsString('no file', Pogod::job($handle, wait: 30)->error);
        $this->assertSame(['load', 'load'], array_column($this->jobs('failed')[0]['history'], 'failed_step'));
        Workers::client()->retryFailed('default', Pogod::job($handle)->id);
        $this->assertTrue(Pogod::job($handle, wait: 30)->hasFailed());

        Ledger::add('mended', 'yes');
        $this->artisan('queue:retry all');
        $progress = $this->project->await('it reports', fn (): ?Progress => Pogod::job($handle)->progress);
        $this->assertEquals(new Progress(1, 7, 'Writing'), $progress);
        Ledger::add('gate', 'open');
        $this->assertSame(['rows' => 7], Pogod::job("$handle", wait: 30)->result);
    }

    public function testEachWayOfDispatchKeepsTheHandle(): void
    {
        $this->serve(1);
        $tracked = static fn (string $name): Export =>
            tap(new Export(), static fn (Export $job): Handle => Pogod::track($job, $name));

        Bus::chain([$tracked('first'), $tracked('second')])->dispatch();
        Bus::batch([$tracked('batch'), [new Export(), $tracked('nested')]])->dispatch();
        Queue::bulk([$tracked('bulk'), new Export()]);
        Pogod::together(static fn (): Handle => Pogod::dispatch($tracked('block')));
        Pogod::dispatch(new Export(static function (Export $job): void {
            $child = static fn (): int => 1;
            $job->step('push', fn (): Handle => Pogod::dispatch($child, 'child'));
        }));
        DB::transaction(function (): void {
            $this->assertFalse(Pogod::job(Pogod::dispatch((new Step('a'))->afterCommit(), 'commit'))->isKnown());
        });
        Event::listen(Handle::class, ExportListener::class);
        event(new Handle('event'));
        (new AnonymousNotifiable())->notify(new ExportNotice());
        $this->assertSame('sent', Pogod::job('notice', wait: 30)->result);

        foreach (['first', 'second', 'batch', 'nested', 'bulk', 'block', 'child', 'commit', 'event'] as $handle) {
            $this->assertSame('completed', Pogod::job($handle, wait: 30)->state, $handle);
        }
        $this->assertSame('heard event', Pogod::job('event')->result);
    }

    public function testLateFailureIsNotCompleted(): void
    {
        $this->serve(0);
        foreach (['delete+throw', 'release+throw'] as $plan) {
            $handle = Pogod::dispatch(new Step('late', $plan, tries: 1));
            $this->artisan('queue:work --stop-when-empty --sleep=0');
            $this->assertSame('failed', Pogod::job($handle, wait: 30)->state, $plan);
        }
    }

    public function testEncryptedJobLeavesNothingPlain(): void
    {
        $this->serve(1);
        $handler = static function (Export $job): void {
            Log::info('a secret');
            $job->result(str_repeat('s', $job->bytes - 2));
        };
        $ofBytes = static fn (int $bytes): Export => new Export($handler, bytes: $bytes, shouldBeEncrypted: true);

        $handle = Pogod::dispatch($ofBytes(512 << 10));
        $this->assertSame((512 << 10) - 2, strspn(Pogod::job($handle, wait: 30)->result, 's'));
        $this->assertSame(['pogodEncrypted'], array_keys(Workers::client()->job($handle)->result));
        $this->assertSame('', $this->jobs('completed')[0]['output']);
        $this->assertStringContainsString('512 KiB', Pogod::job(Pogod::dispatch($ofBytes(513 << 10)), 30)->error);

        $lookalike = ['pogodEncrypted' => Crypt::encryptString('1')];
        $handle = Pogod::dispatch(new Export(static fn (Export $job): mixed => $job->result($lookalike)));
        $this->assertSame($lookalike, Pogod::job($handle, wait: 30)->result);
    }

    public function testPageOfAJobHasEachOfItsLinesOnce(): void
    {
        $this->serve(1);
        $output = $this->outputOf(new Export(static function (): void {
            Log::debug('too low');
            Log::info("caf\xE9\nnext", ['order' => 4711]);
            Log::warning('long', ['text' => str_repeat('x', 100000)]);
            Log::info('loud', [new class () implements JsonSerializable {
                public function jsonSerialize(): int
                {
                    Log::debug('read');

                    return Export::isFirst() ? 1 : throw new RuntimeException();
                }
            }]);
            foreach (['php://stderr', 'php://stdout', 'php://output'] as $path) {
                Log::build(['driver' => 'single', 'path' => $path])->info("to $path");
            }
            Log::build(['driver' => 'errorlog'])->info('to error_log');
            Log::build(['driver' => 'monolog', 'handler' => 'Monolog\Handler\NullHandler'])->error('dropped');

            Log::pushProcessor(fn (object $record): object => $record->with(context: []));
            Log::info('login', ['password' => 'secret']);
            Queue::after(fn (): mixed => Log::info('between jobs'));
        }));

        $this->assertMatchesRegularExpression('/^\[[\d:+]+] INFO: caf\? next {"order":4711}$/m', $output);
        foreach (['long', 'to php://stderr', 'to php://stdout', 'to php://output', 'to error_log', 'login'] as $text) {
            $this->assertSame(1, substr_count($output, $text), "$text in $output");
        }
        $this->assertDoesNotMatchRegularExpression('/too low|dropped|secret|between/', $output);
        $this->assertSame('', $this->outputOf(new Export()));
    }

    public function testNoSecretReachesAPageByAHandlerOrALateDestructor(): void
    {
        $this->serve(1);
        Pogod::job(Pogod::dispatch(new Export(static function (Export $job): void {
            $job->client = new class ($job) {
                public function __construct(public object $owner)
                {
                }

                public function __destruct()
                {
                    Log::info('paid to a secret account');
                }
            };
        }, shouldBeEncrypted: true)), wait: 30);

        $output = $this->outputOf(new Export(static function (): void {
            gc_collect_cycles();
            $channel = Log::build(['driver' => 'single', 'path' => storage_path('logs/masked.log')]);
            $channel->getHandlers()[0]->pushProcessor(fn (object $record): object => $record->with(context: ['***']));
            $channel->setHandlers([new FingersCrossedHandler($channel->getHandlers()[0], 'debug')]);
            $channel->info('calling', ['secret']);
        }));

        $this->assertMatchesRegularExpression('/^\S+ INFO: calling \["\*\*\*"]\n$/D', $output);
        $this->assertStringContainsString('secret account', $this->log());
    }

    public function testALinePassesTheFormattersOfTheApplication(): void
    {
        $this->serve(1);

        $output = $this->outputOf(new Export(static function (): void {
            $file = static fn (): object => new StreamHandler(storage_path('logs/masked.log'));
            $masking = $file()->setFormatter(new class extends LineFormatter {
                public function format(LogRecord $record): string
                {
                    return str_replace('4111', '****', parent::format($record));
                }
            });
            $channel = Log::build(['driver' => 'single', 'path' => storage_path('logs/masked.log')]);

            $channel->setHandlers([$file(), new FingersCrossedHandler($masking)]);
            $channel->info('charging', ['card' => '4111']);
            $channel->setHandlers([$file()->setFormatter(new LineFormatter('%message%'))]);
            $channel->info('charged', ['card' => '4111']);
        }));

        $this->assertStringMatchesFormat("%sINFO: charging {\"card\":\"****\"} []\ncharged\n", $output);
    }

    #[Group(Workers::ON_NODE)] // no other worker is interrupted
    public function testACancelledJobFreesTheLockOfWithoutOverlapping(): void
    {
        $this->serve(1);
        $guard = [(new WithoutOverlapping('account'))->dontRelease()];
        $handle = Pogod::dispatch(new Step('first', 'wait', middleware: $guard));
        $this->project->await('it runs', fn (): array => Ledger::of('first'));
        Workers::client()->delete('default', Pogod::job($handle)->id);

        $this->assertSame('stopped', Pogod::job($handle, wait: 30)->state);
        $this->assertSame('completed', Pogod::job(Pogod::dispatch(new Step('next', middleware: $guard)), 30)->state);
    }

    public function testQueueWorkFollowsTheCachedSetting(): void
    {
        $this->serve(0);
        $this->artisan('config:cache');
        $this->project->replace('.env', 'POGOD_JOB_LOG=info', '');
        foreach (['/^\S+ ERROR: said\n$/', '/^$/'] as $expected) {
            $handle = Pogod::dispatch(new Export(static fn (): mixed => Log::error('said')));
            $this->artisan('queue:work --once');
            $this->assertMatchesRegularExpression($expected, $this->outputOf($handle));
            $this->artisan('config:clear');
        }
    }

    private function outputOf(Export|Handle $job): string
    {
        $status = Pogod::job($job instanceof Handle ? $job : Pogod::dispatch($job), wait: 30);
        $this->assertSame('completed', $status->state, (string) $status->error);

        return collect($this->jobs('completed'))->firstWhere('id', $status->id)['output'];
    }
}
