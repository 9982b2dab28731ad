//! The attribute that makes an `async fn` return a boxed future.
//!
//! `async-trait` and `async-recursion` give each reference a lifetime of its own, with a `where`
//! clause. Under such clauses the compiler caches no proof that a type is `Send`, and repeats it for
//! all that a service holds. Here all references share one lifetime, which needs no clause.

use proc_macro::TokenStream;
use quote::ToTokens;
use syn::{
    ItemFn, Lifetime, ReceiverKind, ReturnType, Type, TypeReference, parse_macro_input,
    parse_quote,
    visit_mut::{self, VisitMut},
};

/// Turns `async fn f(&self) -> T` into `fn f<'future>(&'future self) -> BoxFuture<'future, T>`.
#[proc_macro_attribute]
pub fn boxed(_: TokenStream, item: TokenStream) -> TokenStream {
    let mut function = parse_macro_input!(item as ItemFn);
    let signature = &mut function.sig;
    let mut lifetimes = Lifetimes::default();
    lifetimes.visit_signature_mut(signature);
    for named in lifetimes.named {
        signature.generics.make_where_clause().predicates.push(parse_quote!(#named: 'future));
    }
    let output: Type = match &signature.output {
        ReturnType::Default => parse_quote!(()),
        ReturnType::Type(_, output) => (**output).clone(),
    };
    signature.asyncness = None;
    signature.generics.params.insert(0, parse_quote!('future));
    signature.output = parse_quote! {
        -> ::std::pin::Pin<Box<dyn Future<Output = #output> + Send + 'future>>
    };
    let body = &function.block;
    *function.block = parse_quote!({ Box::pin(async move #body) });
    function.attrs.push(parse_quote!(#[must_use = "a future does nothing until it is awaited"]));
    function.into_token_stream().into()
}

/// Names the elided lifetimes `'future`, and collects the others.
#[derive(Default)]
struct Lifetimes {
    named: Vec<Lifetime>,
}

impl VisitMut for Lifetimes {
    fn visit_receiver_mut(&mut self, receiver: &mut syn::Receiver) {
        if let ReceiverKind::Reference(_, lifetime, _) = &mut receiver.kind {
            lifetime.get_or_insert_with(|| parse_quote!('future));
        }
    }

    fn visit_type_reference_mut(&mut self, reference: &mut TypeReference) {
        reference.lifetime.get_or_insert_with(|| parse_quote!('future));
        visit_mut::visit_type_reference_mut(self, reference);
    }

    fn visit_lifetime_mut(&mut self, lifetime: &mut Lifetime) {
        if lifetime.ident == "_" {
            *lifetime = parse_quote!('future);
        } else if lifetime.ident != "future" && lifetime.ident != "static" {
            self.named.push(lifetime.clone());
        }
    }

    /// Those of `Fn(&T)` belong to each call.
    fn visit_parenthesized_generic_arguments_mut(
        &mut self,
        _: &mut syn::ParenthesizedGenericArguments,
    ) {
    }
}
