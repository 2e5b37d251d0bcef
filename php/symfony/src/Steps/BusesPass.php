<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Symfony\Messenger\FlushMiddleware;
use Pogod\Symfony\Messenger\Inboxes;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;

/**
 * Adds what steps and batches need to each bus. It runs before Messenger's own pass, which reads the middleware.
 *
 * @internal
 */
final class BusesPass implements CompilerPassInterface
{
    /** A decorator around ours might list all handlers before the first one runs. */
    private const OUTERMOST = -4096;

    private const INBOX = 'messenger.middleware.inbox';

    public function process(ContainerBuilder $container): void
    {
        // FailedJobs makes the handlers of a failed message to look at them, which may be what has ended PHP.
        $tags = self::hasHandlerWithSteps($container) ? ['pogod.handlers_locator' => [[]]] : [];

        if ($container->has(self::INBOX)) {
            $locator = $container->findDefinition(self::INBOX)->getArguments()[0] ?? null;
            $container->register(Inboxes::class, Inboxes::class)->setArguments([$locator]);
            $container->register(InboxMiddleware::class, InboxMiddleware::class)
                ->setArguments([new Reference(Inboxes::class)]);
        }

        foreach (array_keys($container->findTaggedServiceIds('messenger.bus')) as $bus) {
            if ($container->hasParameter("$bus.middleware")) {
                self::addMiddleware($container, $bus);
                $container->register("$bus.pogod.handlers_locator", HandlersLocator::class)
                    ->setDecoratedService("$bus.messenger.handlers_locator", priority: self::OUTERMOST)
                    ->setArguments([new Reference('.inner')])
                    ->setTags($tags);
            }
        }
    }

    private static function hasHandlerWithSteps(ContainerBuilder $container): bool
    {
        foreach (array_keys($container->findTaggedServiceIds('messenger.message_handler')) as $id) {
            $class = $container->getReflectionClass($container->getDefinition($id)->getClass(), false);
            if ($class && FailedJobs::takesSteps($class)) {
                return true;
            }
        }

        return false;
    }

    private static function addMiddleware(ContainerBuilder $container, string $bus): void
    {
        // The parameter is a list of middleware.
        // @mago-expect analysis:possibly-invalid-argument(2),possibly-null-argument
        $list = array_values($container->getParameter("$bus.middleware"));
        $places = array_flip(str_replace('messenger.middleware.', '', array_column($list, 'id')));

        $container->register("$bus.pogod.handlers_middleware", HandlersMiddleware::class)
            ->setArguments([new Reference(Running::class), isset($places['doctrine_transaction'])]);

        // Without Messenger's own, the last middleware is what calls the handlers.
        $handlers = $places['handle_message'] ?? max(0, count($list) - 1);
        // @mago-expect analysis:less-specific-argument it is a place in a list
        array_splice($list, $handlers, 0, [['id' => "$bus.pogod.handlers_middleware"]]);

        $afterDelayed = min((int) ($places['dispatch_after_current_bus'] ?? -1) + 1, $handlers);
        // @mago-expect analysis:less-specific-argument it is a place in a list
        array_splice($list, $afterDelayed, 0, [['id' => LostChangesMiddleware::class]]);

        // Not at the very front, because a message gets its default stamps there.
        $front = min($places['dispatch_after_current_bus'] ?? 0, $handlers);
        // @mago-expect analysis:less-specific-argument it is a place in a list
        array_splice($list, $front, 0, [['id' => DispatchMiddleware::class], ['id' => JobMiddleware::class]]);
        if (FlushMiddleware::isNeeded()) {
            array_unshift($list, ['id' => FlushMiddleware::class]);
        }

        $container->setParameter("$bus.middleware", self::guardSuspensions($container, $list));
    }

    /**
     * Messenger's "chain" and "inbox" would take a message that sleeps for one that is handled.
     *
     * @param list<array{id: string}> $list
     *
     * @return list<array{id: string}>
     */
    private static function guardSuspensions(ContainerBuilder $container, array $list): array
    {
        $guarded = [];
        foreach ($list as $middleware) {
            $name = str_replace('messenger.middleware.', '', $middleware['id']);
            array_push($guarded, ...match (true) {
                !$container->has("messenger.middleware.$name") => [$middleware], // the application's own
                $name === 'chain' => [['id' => ChainMiddleware::class], $middleware],
                $name === 'inbox' => [$middleware, ['id' => InboxMiddleware::class]],
                default => [$middleware],
            });
        }

        return $guarded;
    }
}
