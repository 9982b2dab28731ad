//! Every state that a small ensemble can get into while this panel acts on it, whoever runs it makes its pods, and things break that it survives by itself.
//! The real plans and guards decide what may be done; nothing but the world around them is thought up here. What `tests` say of it holds in all of them.

mod act;
mod deed;
mod harm;
mod ids;
mod luck;
mod moves;
mod panel;
mod paths;
mod pods;
mod seen;
mod server;
mod sight;
mod world;

mod tests;
