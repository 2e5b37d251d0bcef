<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Auth\GenericUser;
use Illuminate\Broadcasting\BroadcastException;
use Illuminate\Http\Request;
use Illuminate\Support\Facades\Broadcast;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Browser;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Symfony\Component\HttpKernel\Exception\AccessDeniedHttpException;

final class BroadcastingTest extends TestCase
{
    protected function setUp(): void
    {
        $this->serve(workers: 0, project: Project::installed());
    }

    #[TestWith(['pogod'])]
    #[TestWith(['reverb'])]
    #[TestWith(['pusher'])]
    public function testHubTakesSignaturesAndEvents(string $driver): void
    {
        $driver === 'pogod' || getenv('PUSHER_SDK') || $this->markTestSkipped('PUSHER_SDK is not set.');
        config([
            'broadcasting.connections.pogod.driver' => $driver,
            'broadcasting.connections.pogod.options' => [
                'host' => $this->server->host, 'port' => 8080, 'scheme' => 'http', 'useTLS' => false,
            ],
        ]);
        Broadcast::channel('room', fn () => ['name' => 'Ada']);
        Broadcast::resolveAuthenticatedUserUsing(fn () => ['id' => '7']);
        $browser = new Browser($this->server);
        $join = fn ($channel) => $browser->subscribe($channel, Broadcast::auth($this->request($browser->id, $channel)));

        $join('private-room');
        $this->assertSame([7 => ['name' => 'Ada']], $join('presence-room')['presence']['hash']);

        Broadcast::connection()->broadcast(['private-room'], 'to others', ['socket' => $browser->id]);
        Broadcast::connection()->broadcast(['private-room'], 'to all', ['text' => 'olá', 'socket' => null]);
        $this->assertSame(['text' => 'olá'], $browser->expect('to all'));

        $user = Broadcast::resolveAuthenticatedUser($this->request($browser->id, ''));
        $browser->send('pusher:signin', is_string($user) ? json_decode($user, true) : $user);
        $browser->expect('pusher:signin_success');
    }

    public function testSignsNothingElse(): void
    {
        Broadcast::channel('open.{any}', fn () => true);
        Broadcast::channel('closed', fn () => false);

        foreach ([
            $this->request('1.2', 'private-closed'),
            $this->request('1.2', 'private-unknown'),
            $this->request('1.2', 'private-open.1')->setUserResolver(fn () => null),
            $this->request('1.2', 'private-open.1:more'),
            $this->request('1.2:presence-closed', 'private-open.1'),
        ] as $request) {
            $e = $this->thrownBy(fn () => Broadcast::auth($request));
            $this->assertInstanceOf(AccessDeniedHttpException::class, $e);
        }
    }

    public function testEventThatIsNotPublishedThrows(): void
    {
        foreach (['private-encrypted-room' => 'secret', 'room' => str_repeat('x', 1 << 20)] as $channel => $text) {
            $e = $this->thrownBy(fn () => Broadcast::connection()->broadcast([$channel], 'said', [$text]));
            $this->assertInstanceOf(BroadcastException::class, $e);
        }
    }

    private function request(string $socket, string $channel): Request
    {
        return Request::create('/broadcasting/auth', 'POST', ['socket_id' => $socket, 'channel_name' => $channel])
            ->setUserResolver(fn () => new GenericUser(['id' => 7]));
    }
}
