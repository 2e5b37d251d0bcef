<?php

declare(strict_types=1);

namespace Pogod\Symfony\Dashboard;

use Closure;
use Pogod\Dashboard\Refusal;
use Pogod\Symfony\Pages\Listener;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\HttpFoundation\Request;
use Symfony\Component\HttpKernel\Event\RequestEvent;
use Symfony\Component\HttpKernel\Event\ResponseEvent;
use Symfony\Component\HttpKernel\KernelEvents;

/**
 * Leads requests to the dashboard before the router sees them, so the application imports no routes. The firewall
 * comes after both.
 *
 * @internal
 */
final class Routes implements EventSubscriberInterface
{
    private const PAGE = 'pogod';
    private const API = 'pogod_api';

    /**
     * @param Closure(): Controller $controller
     * @param Closure(): Sessions   $sessions
     * @param string|null           $host       null: any
     */
    public function __construct(
        private readonly Closure $controller,
        private readonly Closure $sessions,
        private readonly string $path,
        private readonly ?string $host,
    ) {
    }

    public static function getSubscribedEvents(): array
    {
        // The router has 32, and the firewall writes to the session at 0.
        return [KernelEvents::REQUEST => ['route', 33], KernelEvents::RESPONSE => ['finish', 64]];
    }

    public function route(RequestEvent $event): void
    {
        $request = $event->getRequest();
        $path = $event->isMainRequest() ? $this->segments($request) : null;
        if ($path === null) {
            return;
        }

        $reads = $request->isMethodCacheable();
        if ($reads && ($path === [] || $path === [''])) {
            self::lead($request, self::PAGE, 'page');
        } elseif ($reads && $path[0] === 'assets') {
            // The files are the same for everybody, so they need neither a session nor the firewall.
            Listener::ignore();
            $event->setResponse(($this->controller)()->asset($request, array_slice($path, 1)));
        } elseif (array_slice($path, 0, 2) === ['api', 'v1']) {
            self::lead($request, self::API, 'api');
            $request->attributes->set('segments', array_slice($path, 2));
            $request->headers->set('X-Requested-With', 'XMLHttpRequest'); // the next sign-in then does not lead here
        }
    }

    /** For calls of the page that the firewall has answered, or an error. */
    public function finish(ResponseEvent $event): void
    {
        if ($event->isMainRequest() && $event->getRequest()->attributes->get('_route') === self::API) {
            ($this->sessions)()->release($event->getRequest());
            $event->setResponse(Refusal::translate($event->getResponse()));
        }
    }

    /** @return list<string>|null what follows the dashboard's path, decoded; null if the request is for another */
    private function segments(Request $request): ?array
    {
        if ($this->host && strtolower($this->host) !== $request->getHost()) {
            return null;
        }

        $own = explode('/', rtrim('/' . trim($this->path, '/'), '/'));
        $asked = array_map(rawurldecode(...), explode('/', $request->getPathInfo()));

        return array_slice($asked, 0, count($own)) === $own ? array_slice($asked, count($own)) : null;
    }

    private static function lead(Request $request, string $route, string $method): void
    {
        Listener::ignore(); // an open dashboard asks every second
        $controller = Controller::class . "::$method";
        $request->attributes->add(['_route' => $route, '_route_params' => [], '_controller' => $controller]);
    }
}
